#include "rules.h"

#include <stdio.h>
#include <stdlib.h>

void rule_is_broken(int number, const char *condition, const char *file, int line)
{
	fprintf(stderr, "dqlite: %s:%d: rule %d of storage/rules.h is broken, because this is false: %s\n", file, line, number, condition);
	abort();
}
