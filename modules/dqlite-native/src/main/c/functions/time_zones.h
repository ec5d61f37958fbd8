#ifndef DQLITE4J_TIME_ZONES_H
#define DQLITE4J_TIME_ZONES_H

/* The table of a time zone, which the class Zones of the driver describes. */

#include "function_calls.h"

struct zone {
	const char *entries;
	size_t count;
};

/* Returns false if an argument is no such table. */
bool read_zone(sqlite3_context *context, sqlite3_value **arguments, int index, struct zone *zone);

/* In seconds. A wall time in a gap gets the offset before it, and one in an overlap the offset after it. */
int offset_at(struct zone zone, int64_t seconds, bool is_wall);

#endif
