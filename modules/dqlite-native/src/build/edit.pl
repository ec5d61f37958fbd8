# Applies the edits beside this script to the engine's sources, each as a whole or, where a part of it no longer fits, not at
# all. Prints the names of those that were applied, and on standard error those that were left out.
#
# An edit is a file of calls: change FILE, ANCHOR, TEXT replaces what the anchor matches, which must be there exactly once.
#
# usage: perl edit.pl SOURCE_DIRECTORY EDIT…
use strict;
use warnings;

my $directory = shift;
my %files;
my $misfit;

sub content {
	my ($file) = @_;
	open(my $in, '<', "$directory/$file") or return '';
	local $/;
	return <$in>;
}

sub change {
	my ($file, $anchor, $text) = @_;
	$files{$file} //= content($file);
	my $found = () = $files{$file} =~ /$anchor/g;
	$misfit //= "$file has $found places like $anchor" if $found != 1;
	$files{$file} =~ s/$anchor/$text/;
}

my @applied;
for my $edit (@ARGV) {
	my ($name) = $edit =~ m{([^/]+)\.pl$};
	%files = ();
	$misfit = undef;
	do($edit) // die "$edit: " . ($@ || $!);
	if (defined $misfit) {
		print STDERR "dqlite-native: WARNING: the edit $name no longer fits and is left out: $misfit\n";
		next;
	}
	for my $file (keys %files) {
		open(my $out, '>', "$directory/$file") or die "$file: $!";
		print $out $files{$file};
		close($out) or die "$file: $!";
	}
	push @applied, $name;
}
print join(',', @applied), "\n";
