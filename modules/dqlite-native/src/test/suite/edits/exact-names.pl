# A name chooses one test, and not all that begin with it, of which some may be left out.
change 'test/lib/munit.c', qr/strncmp\(test->name, .*\)(?= == 0)/, 'strcmp(test->name, *test_name + pre_l)';
1;
