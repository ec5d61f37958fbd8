#ifndef DQLITE4J_ASSERTIONS_H
#define DQLITE4J_ASSERTIONS_H

/* Assertions that name a rule of a numbered list, such as storage/rules.h. Each list says which of them a release keeps. */

#include <stdbool.h>

/* The sanitized engine and the tests in C */
#ifdef CHECKED_BUILD
enum { IS_CHECKED_BUILD = true };
#else
enum { IS_CHECKED_BUILD = false };
#endif

#define ASSERT_RULE_OF(list, number, condition) ((condition) ? (void)0 : rule_is_broken(list, number, #condition, __FILE__, __LINE__))

/* Only in a checked build */
#define CHECK_RULE_OF(list, number, condition) (IS_CHECKED_BUILD ? ASSERT_RULE_OF(list, number, condition) : (void)0)

__attribute__((cold, noreturn)) void rule_is_broken(const char *list, int number, const char *condition, const char *file, int line);

#endif
