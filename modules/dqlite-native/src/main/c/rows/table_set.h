#ifndef DQLITE4J_TABLE_SET_H
#define DQLITE4J_TABLE_SET_H

/* The few tables that a transaction has used, by the roots of their rows, in the order of their first use. */

#include <stdbool.h>
#include <stdint.h>

/* All zeros is an empty one. Lowering the count forgets the last ones. */
struct table_set {
	uint32_t *roots;
	uint32_t count;
	uint32_t capacity;
};

bool table_set_has(const struct table_set *set, uint32_t root);

/* Adds one that it lacks. Returns false if memory is short. */
bool table_set_add(struct table_set *set, uint32_t root);

/* Returns a table that both have, or 0. */
uint32_t table_set_common(const struct table_set *first, const struct table_set *second);

void table_set_free(struct table_set *set);

#endif
