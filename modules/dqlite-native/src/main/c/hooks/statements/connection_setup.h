#ifndef DQLITE4J_CONNECTION_SETUP_H
#define DQLITE4J_CONNECTION_SETUP_H

/* Settings for each new connection to SQLite. */

#include <sqlite3.h>

/* Opens the write-ahead log, which checkpoints need, without reading the schema. */
int connection_open_log(sqlite3 *conn, char **error);

/* Switches off the optimization of count(*) over a compound query, and no other. */
void connection_count_without_recursion(sqlite3 *conn);

/* Removes fts3_tokenizer(), which takes and returns addresses in the memory of the process. */
int connection_hide_pointers(sqlite3 *conn);

#endif
