#ifndef DQLITE4J_DECIMAL_SUMS_H
#define DQLITE4J_DECIMAL_SUMS_H

/* The aggregate and window functions dqlite_sum, dqlite_avg, dqlite_var_samp and dqlite_var_pop */

#include <sqlite3.h>

void sum_add(sqlite3_context *context, int count, sqlite3_value **arguments);
void sum_remove(sqlite3_context *context, int count, sqlite3_value **arguments);

void sum_current(sqlite3_context *context);
void average_current(sqlite3_context *context);

/* These two also free the state. */
void sum_last(sqlite3_context *context);
void average_last(sqlite3_context *context);

int decimal_variances_register(sqlite3 *conn, int flags);

#endif
