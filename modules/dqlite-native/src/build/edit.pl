# Applies the edits that EDIT_DIRECTORY/series lists to the source of dqlite, and prints their names. If one does not fit, it
# fails and changes nothing.
#
# An edit is a file that begins with a comment, which says what it does and why. Then come these calls:
#
#   change FILE, ANCHOR, TEXT   replaces what the anchor matches, which must be there exactly once. The anchor is a string, or a
#                               regular expression in qr//. The text is literal, so $1 does not refer to a group.
#   include FILE, HEADER        includes one of our headers
#   reveal FILE, FUNCTION       removes "static" from a function, so that our files can call it
#   needs EDIT                  says that another edit must come before this one
#
# usage: perl edit.pl SOURCE_DIRECTORY EDIT_DIRECTORY [EDIT]
#
# With EDIT, it applies only that one, to a source that already has those before it.
use strict;
use warnings;

my ($source, $edits, $only) = @ARGV;
my %files;
my @applied;

sub content {
	my ($path) = @_;
	open(my $in, '<', $path) or die "$path can't be read: $!\n";
	local $/;
	return <$in>;
}

sub text_of {
	my ($file) = @_;
	return $files{$file} //= content("$source/$file");
}

sub change {
	my ($file, $anchor, $text) = @_;
	$anchor = qr/\Q$anchor\E/ if !ref $anchor;
	my $found = () = text_of($file) =~ /$anchor/g;
	die "$file has $found places like $anchor, and must have one\n" if $found != 1;
	$files{$file} =~ s/$anchor/$text/;
}

sub include {
	my ($file, $header) = @_;
	my $line = "#include \"dqlite4j/$header\"\n";
	return if index(text_of($file), $line) >= 0;
	# at the end of the first block of the engine's own headers
	change($file, qr/\A.*?^(?:#include "[^\n]*\n)+\K/ms, $line);
}

sub reveal {
	my ($file, $function) = @_;
	change($file, qr/^static (?=\w+ \Q$function\E\()/m, '');
}

sub needs {
	my ($edit) = @_;
	die "it needs the edit $edit, which must come before it in the series\n" if !grep { $_ eq $edit } @applied;
}

my @series = content("$edits/series") =~ /^([^#\s]+)/mg;
opendir(my $directory, $edits) or die "$edits can't be read: $!\n";
for my $name (map { /^(.+)\.pl$/ } readdir($directory)) {
	die "The edit $name is not in the series. Add it to edits/series.\n" if !grep { $_ eq $name } @series;
}
for my $name (@series) {
	eval content("$edits/$name.pl") if ($only // $name) eq $name;
	die "The edit $name does not fit: $@" if $@;
	push @applied, $name;
}
for my $file (keys %files) {
	open(my $out, '>', "$source/$file") or die "$file can't be written: $!\n";
	print $out $files{$file};
	close($out) or die "$file can't be written: $!\n";
}
print join(',', @applied), "\n";
