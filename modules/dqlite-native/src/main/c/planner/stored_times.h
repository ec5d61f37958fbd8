#ifndef DQLITE4J_STORED_TIMES_H
#define DQLITE4J_STORED_TIMES_H

/*
 * Dates and times are stored as texts, which a query compares for each row. Two things would take longer than the rest of its scan:
 *
 * - Their columns have numeric affinity, so SQLite tries to read both operands as numbers. A text that begins like 2026- is none.
 * - The driver compares dqlite_convert(made, 'utc', -1, NULL), for the sake of old spellings. For a date or timestamp in its stored
 *   form, SQLite has the answer written into its register, without the way of a function's arguments and result.
 */

#include <stdbool.h>

enum { COMPARED_TIME_LENGTH = 29 };

/* Writes the answer without a final 0, or returns false if the text is not in a stored form. */
typedef bool stored_time_spelling(const char *text, int bytes, char answer[COMPARED_TIME_LENGTH]);

/* Call it before any statement is compiled. Until then, dqlite_convert is a function like any other. */
void stored_times_ask(stored_time_spelling *spell);

#endif
