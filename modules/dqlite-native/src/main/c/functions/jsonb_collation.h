#ifndef DQLITE4J_JSONB_COLLATION_H
#define DQLITE4J_JSONB_COLLATION_H

/*
 * The collation dqlite_jsonb, by which two texts of jsonb are equal if their values are. As PostgreSQL prints them, they
 * can then only differ in the scale of a number, as [1.50] and [1.5] do. So it compares their bytes without the zeros at
 * the end of a fraction. JsonbCollation is its twin in Java. Indexes depend on both, so neither may change its answers.
 */

#include <stdint.h>

int jsonb_collation(void *unused, int length_a, const void *a, int length_b, const void *b);

/* Adds the bytes that count to a hash. */
uint64_t jsonb_mix(uint64_t hash, const char *text, int length, uint64_t (*mix)(uint64_t hash, uint64_t word));

#endif
