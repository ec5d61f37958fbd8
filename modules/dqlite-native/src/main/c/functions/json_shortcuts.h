#ifndef DQLITE4J_JSON_SHORTCUTS_H
#define DQLITE4J_JSON_SHORTCUTS_H

/*
 * The shortcuts for keys of JSON. They read a document once and copy only the answer, where SQLite's functions translate all
 * of it. They leave to those whatever is not standard JSON, and any escape that they would have to understand.
 */

#include <sqlite3.h>

/* (document, key, ...) is -> with each key. The integer 0 stands for the NULL of a missing key. */
void quick_json_part(sqlite3_context *context, int count, sqlite3_value **arguments);

/* The same with ->> as the last step, so that the word null is 0 too. It leaves out arrays and objects. */
void quick_json_text(sqlite3_context *context, int count, sqlite3_value **arguments);

/* (document, key) is the operator ?. */
void quick_json_has(sqlite3_context *context, int count, sqlite3_value **arguments);

#endif
