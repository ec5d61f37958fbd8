#ifndef DQLITE4J_DECIMAL_SUMS_H
#define DQLITE4J_DECIMAL_SUMS_H

/* The aggregate and window functions dqlite_sum and dqlite_avg */

#include <sqlite3.h>

void sum_add(sqlite3_context *context, int count, sqlite3_value **arguments);
void sum_remove(sqlite3_context *context, int count, sqlite3_value **arguments);

void sum_current(sqlite3_context *context);
void average_current(sqlite3_context *context);

/* These two also free the state. */
void sum_last(sqlite3_context *context);
void average_last(sqlite3_context *context);

#endif
