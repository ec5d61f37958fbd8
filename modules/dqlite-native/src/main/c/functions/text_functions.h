#ifndef DQLITE4J_TEXT_FUNCTIONS_H
#define DQLITE4J_TEXT_FUNCTIONS_H

/* The SQL functions for case and patterns. The function sql_x is dqlite_x. */

#include <sqlite3.h>

void sql_lower(sqlite3_context *context, sqlite3_value **arguments);
void sql_upper(sqlite3_context *context, sqlite3_value **arguments);

/* The second argument has the characters of words: the ascending code points at which they begin and end, in three bytes each. */
void sql_initcap(sqlite3_context *context, sqlite3_value **arguments);

void sql_reverse(sqlite3_context *context, sqlite3_value **arguments);

/* The texts under which an index on SQLite's lower or upper, which only know ASCII, holds the rows that fold to a text */
void sql_spellings(sqlite3_context *context, sqlite3_value **arguments);
void sql_first_spelling(sqlite3_context *context, sqlite3_value **arguments);
void sql_last_spelling(sqlite3_context *context, sqlite3_value **arguments);

void sql_glob(sqlite3_context *context, sqlite3_value **arguments);

#endif
