# Writes the source of libraries that export what an older glibc did, but have no code. A library that is linked against them runs
# with that glibc, and with all later ones.
#
# glibc keeps every version of a symbol, so a new one knows what the old one had. For example, it has pow@GLIBC_2.2.5 and
# pow@GLIBC_2.29. The linker would take the second, and the stub for 2.28 offers only the first.
#
# usage: perl stubs.pl VERSION LIBRARY…     writes NAME.s and NAME.map for each library, in the current directory
use strict;
use warnings;

my ($oldest, @libraries) = @ARGV;
my (%symbols, %has_moved);

sub sortable {
	my ($version) = @_;
	return pack('C*', split(/\./, $version));
}

# glibc 2.32 and 2.34 moved the functions of its small libraries into libc. An older loader must be told their former place.
sub library_of {
	my ($name) = @_;
	return $symbols{$name}{library} if !$has_moved{$name};
	return 'libpthread.so.0' if $name =~ /^_*(pthread|sem|thrd|mtx|cnd|tss)_|^call_once$/;
	return $name =~ /^dl/ ? 'libdl.so.2' : '';
}

for my $path (@libraries) {
	my $library = $path =~ s{.*/}{}r;
	open(my $table, '-|', 'readelf', '--wide', '--dyn-syms', $path) or die "readelf can't be run: $!\n";
	while (<$table>) {
		my ($type, $name, $version) = /(FUNC|OBJECT) .* \d+ (\w+)@@?GLIBC_([\d.]+)$/ or next;
		$has_moved{$name} = 1 if $library eq 'libc.so.6' && $version =~ /^2\.3[24]$/;
		next if sortable($version) gt sortable($oldest);
		next if $symbols{$name} && sortable($version) le sortable($symbols{$name}{version});
		$symbols{$name} = { library => $library, version => $version, type => $type eq 'FUNC' ? 'function' : 'object' };
	}
	close($table) or die "$path can't be read\n";
}

for my $library (map { s{.*/}{}r } @libraries) {
	my %names;
	open(my $source, '>', "$library.s") or die "$library.s can't be written: $!\n";
	for my $name (grep { library_of($_) eq $library } sort keys %symbols) {
		print $source ".globl $name\n.type $name, %$symbols{$name}{type}\n.size $name, 8\n$name: .quad 0\n";
		$names{ $symbols{$name}{version} } .= " $name;";
	}
	close($source) or die "$library.s can't be written: $!\n";
	open(my $map, '>', "$library.map") or die "$library.map can't be written: $!\n";
	print $map "GLIBC_$_ {$names{$_} };\n" for sort keys %names;
	close($map) or die "$library.map can't be written: $!\n";
}
