#ifndef DQLITE4J_COLLATION_H
#define DQLITE4J_COLLATION_H

#include "characters.h"
#include "letter_case.h"

enum folding { FOLDS_NOTHING, FOLDS_ASCII, FOLDS_ALL };

/* Two texts are equal for a collation if this takes the same code points from both. The reader is not at its end. */
static inline int32_t take_folded(struct reader *text, enum folding folding)
{
	const int32_t point = take_point(text);
	return folding == FOLDS_ALL || (folding == FOLDS_ASCII && point < 0x80) ? letter_in_case(point, LOWER_CASE) : point;
}

/*
 * Compares all letters of two texts first, then all accents, then the case, and last the bytes, so that only the same texts
 * are equal. Nothing is allocated, because a collation can't fail. The twin in Java is UnicodeCollation.
 */
int unicode_collation(void *unused, int first_size, const void *first, int second_size, const void *second);

/* The same after folding ASCII, so that it agrees with the equality of NOCASE */
int unicode_nocase_collation(void *unused, int first_size, const void *first, int second_size, const void *second);

/* The same after dqlite_lower, as PostgreSQL compares a citext */
int citext_collation(void *unused, int first_size, const void *first, int second_size, const void *second);

#endif
