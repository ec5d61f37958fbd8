#include "tests.h"

static MunitTest tests[128];
static size_t count;

void add_test(const char *name, MunitTestFunc run)
{
	assert(count + 1 < COUNT_OF(tests));
	tests[count++] = (MunitTest){ .name = (char *)name, .test = run };
}

int main(int argc, char *argv[])
{
	return munit_suite_main(&(MunitSuite){ .prefix = (char *)"", .tests = tests, .iterations = 1 }, NULL, argc, argv);
}
