#include "table_set.h"

#include <stdlib.h>

enum { FIRST_CAPACITY = 8 };

bool table_set_has(const struct table_set *set, uint32_t root)
{
	for (uint32_t i = 0; i < set->count; i++) {
		if (set->roots[i] == root) {
			return true;
		}
	}
	return false;
}

bool table_set_add(struct table_set *set, uint32_t root)
{
	if (set->count == set->capacity) {
		const uint32_t capacity = FIRST_CAPACITY + 2 * set->capacity;
		uint32_t *roots = realloc(set->roots, capacity * sizeof *roots);
		if (roots == NULL) {
			return false;
		}
		set->roots = roots;
		set->capacity = capacity;
	}
	set->roots[set->count++] = root;
	return true;
}

uint32_t table_set_common(const struct table_set *first, const struct table_set *second)
{
	for (uint32_t i = 0; i < first->count; i++) {
		if (table_set_has(second, first->roots[i])) {
			return first->roots[i];
		}
	}
	return 0;
}

void table_set_free(struct table_set *set)
{
	free(set->roots);
	*set = (struct table_set){ 0 };
}
