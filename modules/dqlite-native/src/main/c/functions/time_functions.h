#ifndef DQLITE4J_TIME_FUNCTIONS_H
#define DQLITE4J_TIME_FUNCTIONS_H

/* The SQL functions for dates and times. The function sql_x is dqlite_x. */

#include "conversions.h"
#include "function_calls.h"

/* Makes the stored form of a text the result of dqlite_convert. Returns NULL, or why there is none. */
const struct refusal *convert_time(sqlite3_context *context, struct reader text, enum stored_type type, int digits);

/* The same without rounding, for what a query does with each row. Returns false unless the text is in a stored form. */
bool convert_stored_time(sqlite3_context *context, struct reader text, enum stored_type type);

/* Makes a bound of all spellings of a stored time or timestamp the result. Returns false if the text is none. */
bool bound_of_time(sqlite3_context *context, struct reader text, bool is_last);

/* Makes the stored form of so many microseconds since 1970 the result. */
void return_instant(sqlite3_context *context, int64_t micros);

void sql_shift(sqlite3_context *context, sqlite3_value **arguments);

/* Their twin in Java is TimeArithmetic. */
void sql_microseconds(sqlite3_context *context, sqlite3_value **arguments);
void sql_add_interval(sqlite3_context *context, sqlite3_value **arguments);

#endif
