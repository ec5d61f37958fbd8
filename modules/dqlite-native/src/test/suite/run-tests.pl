# Runs each of dqlite's tests that is not left out, with a time limit, and counts the results.
#
# usage: perl run-tests.pl LEFT_OUT_FILE PATTERN PROGRAM…
use strict;
use warnings;

my ($list, $pattern, @programs) = @ARGV;
my $seconds = 300;
$| = 1;

open(my $in, '<', $list) or die "$list can't be read: $!\n";
my %left_out = map { /^([^#\s]+)/ ? ($1 => 1) : () } <$in>;
my %unknown = %left_out;
my ($ran, $failed) = (0, 0);

sub run {
	my ($program, $test, $name) = @_;
	my $output = qx(timeout --signal=KILL $seconds $program --color never '$test' 2>&1);
	if ($? == 0) {
		return 'passed' if $output =~ /^[1-9]\d* of \d+ \(100%\) tests successful/m;
		return 'skipped by dqlite' if $output =~ /No tests run, [1-9]/;
	}
	my $file = 'failures/' . ($name =~ tr{/}{.}r);
	open(my $out, '>', $file) or die "$file can't be written: $!\n";
	print $out $output;
	print "FAILED $name\n";
	$failed++;
	return 'failed';
}

for my $program (@programs) {
	my $title = $program =~ s{^.*/|-test$}{}gr;
	my @tests = split(/\n/, qx($program --list));
	die "$program lists no tests.\n" if $? != 0 || !@tests;
	my %counts;
	for my $test (@tests) {
		my $name = "$title/" . ($test =~ s{^/}{}r);
		delete $unknown{$name};
		next if $name !~ /$pattern/;
		$counts{ $left_out{$name} ? 'left out' : run($program, $test, $name) }++;
	}
	$ran += $counts{passed} // 0;
	print "$title: ", join(', ', map { "$counts{$_} $_" } sort keys %counts), "\n" if %counts;
}
die "$list names tests that do not exist: @{[ sort keys %unknown ]}\n" if %unknown;
die "No test has passed.\n" if !$ran;
exit($failed ? 1 : 0);
