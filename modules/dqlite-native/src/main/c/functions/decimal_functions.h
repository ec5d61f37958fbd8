#ifndef DQLITE4J_DECIMAL_FUNCTIONS_H
#define DQLITE4J_DECIMAL_FUNCTIONS_H

/* The SQL functions for decimals. The function sql_x is dqlite_x. */

#include "function_calls.h"

extern const struct refusal not_a_number;

/* Reads a value that is not NULL, with at least the given scale. Returns false if the call has failed. */
bool argument_decimal(sqlite3_context *context, sqlite3_value *value, int least_scale, struct decimal *d);

/* Returns false if a value needs argument_decimal. Only a double is sure to get the least scale. */
bool read_short_decimal(sqlite3_value *value, int least_scale, struct short_decimal *d);

/* Returns false, and makes the call fail, if a result has too many digits. */
bool result_is_in_range(sqlite3_context *context, const struct decimal *d);
void call_returns_decimal(sqlite3_context *context, const struct decimal *d);

/* Whether an operator on integers gives such a double beyond 64 bits */
bool may_be_overflow(double result);

void sql_decimal(sqlite3_context *context, sqlite3_value **arguments);
void sql_add(sqlite3_context *context, sqlite3_value **arguments);
void sql_subtract(sqlite3_context *context, sqlite3_value **arguments);
void sql_multiply(sqlite3_context *context, sqlite3_value **arguments);
void sql_divide(sqlite3_context *context, sqlite3_value **arguments);
void sql_modulo(sqlite3_context *context, sqlite3_value **arguments);
void sql_round(sqlite3_context *context, sqlite3_value **arguments);
void sql_number(sqlite3_context *context, sqlite3_value **arguments);
void sql_fit(sqlite3_context *context, sqlite3_value **arguments);
void sql_divisor(sqlite3_context *context, sqlite3_value **arguments);
void sql_root(sqlite3_context *context, sqlite3_value **arguments);
void sql_bigint(sqlite3_context *context, sqlite3_value **arguments);

/* Numbers by their value, and after them other texts by their bytes */
int decimal_collation(void *unused, int length_a, const void *a, int length_b, const void *b);

#endif
