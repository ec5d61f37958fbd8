#ifndef DQLITE4J_COLUMN_ORIGINS_H
#define DQLITE4J_COLUMN_ORIGINS_H

#include <sqlite3.h>

/*
 * Defines the SQL function dqlite_columns(sql). It returns a JSON array with an element for each column of the result:
 * [schema, table, column], or null for an expression. The statement is compiled but not run.
 */
int column_origins_register(sqlite3 *conn);

#endif
