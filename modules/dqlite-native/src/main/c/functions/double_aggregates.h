#ifndef DQLITE4J_DOUBLE_AGGREGATES_H
#define DQLITE4J_DOUBLE_AGGREGATES_H

/* The variances and percentiles of doubles. The values that they keep count as memory of their statement. */

#include <sqlite3.h>

int double_aggregates_register(sqlite3 *conn, int flags);

#endif
