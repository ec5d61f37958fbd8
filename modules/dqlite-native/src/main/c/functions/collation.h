#ifndef DQLITE4J_COLLATION_H
#define DQLITE4J_COLLATION_H

/*
 * Compares all letters of two texts first, then all accents, then the case, and last the bytes, so that only the same texts
 * are equal. Nothing is allocated, because a collation can't fail. The twin in Java is UnicodeCollation.
 */
int unicode_collation(void *unused, int first_size, const void *first, int second_size, const void *second);

/* The same after folding ASCII, so that it agrees with the equality of NOCASE */
int unicode_nocase_collation(void *unused, int first_size, const void *first, int second_size, const void *second);

#endif
