#ifndef DQLITE4J_TESTS_H
#define DQLITE4J_TESTS_H

/* Defines tests for munit, which comes with dqlite's source and runs each in a process of its own. They check with assert. */

#include <assert.h>

#include "random.h"
#include "test/lib/munit.h"

#define COUNT_OF(array) (sizeof(array) / sizeof *(array))

void add_test(const char *name, MunitTestFunc run);

/* The body gets `random`, which follows from munit's seed and iteration. */
#define TEST(name)                                                            \
	static void name(struct random *random);                              \
	static MunitResult run_##name(const MunitParameter *none, void *data) \
	{                                                                     \
		(void)none;                                                   \
		(void)data;                                                   \
		name(&(struct random){ munit_rand_uint32() });                \
		return MUNIT_OK;                                              \
	}                                                                     \
	__attribute__((constructor)) static void add_##name(void)             \
	{                                                                     \
		add_test(#name, run_##name);                                  \
	}                                                                     \
	static void name(__attribute__((unused)) struct random *random)

/* Makes a mistake in a process of its own, and fails unless the assertion of this rule ends that. */
void expect_broken(const char *list, int rule, void (*mistake)(void));

/* The body is such a mistake. Its file has the functions set_up and tear_down. */
#define BREAKS_RULE_OF(list, rule, name)                   \
	static void name##_mistake(void);                  \
	TEST(name)                                         \
	{                                                  \
		set_up(random);                            \
		expect_broken(list, rule, name##_mistake); \
		tear_down();                               \
	}                                                  \
	static void name##_mistake(void)

#endif
