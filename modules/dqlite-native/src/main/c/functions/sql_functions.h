#ifndef DQLITE4J_SQL_FUNCTIONS_H
#define DQLITE4J_SQL_FUNCTIONS_H

/*
 * The SQL functions with which the driver gets PostgreSQL's answers. The package jdbc.internal.values of the driver does the
 * same in Java, with the same messages.
 */

#include <sqlite3.h>

int sql_functions_register(sqlite3 *conn);

#endif
