# Adds the C libraries of the engine to the bill of materials of dqlite-native, because Maven does not know them.
#
# usage: perl add-engine-to-sbom.pl SOURCES_PROPERTIES BOM_JSON
use strict;
use warnings;
use autodie;
use JSON::PP;

my ($sources, $file) = @ARGV;

sub content {
	open(my $in, '<', shift);
	local $/;
	return <$in>;
}

my %pins = content($sources) =~ /^(\w+\.\w+)=(\S+)/mg;

sub component {
	my ($part) = @_;
	my ($owner, $name, $tag) = $pins{"$part.maker"} =~ m{^https://github\.com/([^/]+)/([^/]+)/archive/refs/tags/(.+)\.tar\.gz$}
		or die "$part.maker is not a tag on GitHub. Add its kind of package URL to $0.\n";
	my $purl = "pkg:github/$owner/$name\@$tag";
	return { type => 'library', 'bom-ref' => $purl, purl => $purl, name => $name, version => $pins{"$part.version"},
		$part eq 'dqlite' ? (pedigree => { notes => 'With the edits of dqlite4j' }) : () };
}

my $json = JSON::PP->new->utf8->canonical->pretty;
my $bom = $json->decode(content($file));
my ($own) = grep { $_->{ref} eq $bom->{metadata}{component}{'bom-ref'} } @{$bom->{dependencies}};
for my $component (map { /^(\w+)\.version$/ ? component($1) : () } sort keys %pins) {
	push @{$bom->{components}}, $component;
	push @{$own->{dependsOn}}, $component->{purl};
}
open(my $out, '>', $file);
print $out $json->encode($bom);
close($out);
