#include "assertions.h"

#include <stdio.h>
#include <stdlib.h>

void rule_is_broken(const char *list, int number, const char *condition, const char *file, int line)
{
	fprintf(stderr, "dqlite: %s:%d: rule %d of %s is broken, because this is false: %s\n", file, line, number, list, condition);
	abort();
}
