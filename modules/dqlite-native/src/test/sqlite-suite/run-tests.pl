# Runs the files of SQLite's tests that "queries" names. Exactly the tests in "differences" must fail.
#
# usage: perl run-tests.pl SUITE_DIRECTORY SQLITE_DIRECTORY PATTERN
use strict;
use warnings;

my ($suite, $sqlite, $pattern) = @ARGV;
my $seconds = 300;
$| = 1;

sub words_of {
	my ($path) = @_;
	open(my $in, '<', $path) or die "$path can't be read: $!\n";
	return map { split } grep { !/^#/ } <$in>;
}

my $queries = join('|', words_of("$suite/queries"));
my @differences = words_of("$suite/differences");
my ($files, $tests, $known, $failed) = (0, 0, 0, 0);

chdir($sqlite) or die "$sqlite can't be entered: $!\n";
mkdir('output');
for my $file (grep { /^(?:$queries)$/ && /$pattern/ } map { m{^test/(.+)\.test$} } glob('test/*.test')) {
	system("ulimit -v 4000000; timeout --signal=KILL $seconds ./testfixture test/$file.test >output/$file 2>&1");
	my $output = join(' ', words_of("output/$file"));
	my ($count) = $output =~ /\d+ errors out of (\d+) tests/;
	my ($failures) = $output =~ /!Failures on these tests: (.*?) (?:All memory allocations freed|Unfreed memory)/;
	my %failures = map { ("$file/$_" => 1) } split(' ', $failures // '');
	my @listed = grep { m{^\Q$file\E/} } @differences;
	my @passing = grep { !delete $failures{$_} } @listed;
	my @faults = (
		defined $count ? () : "$file did not end",
		$output =~ /Unfreed memory/ ? "$file leaks memory" : (),
		sort(keys %failures),
		map { "$_ is in differences, but passes" } @passing
	);
	print "FAILED $_\n" for @faults;
	$files++;
	$tests += $count // 0;
	$known += @listed - @passing;
	$failed += @faults;
}
print "$tests tests in $files files: $known known differences, $failed failures\n";
exit($failed || !$tests ? 1 : 0);
