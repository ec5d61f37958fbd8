#ifndef DQLITE4J_ROWS_H
#define DQLITE4J_ROWS_H

/* Writes the rows of a result in the format of the protocol. */

#include <sqlite3.h>
#include <stdbool.h>

#include "src/lib/buffer.h"

/* Whether a column is declared with one of the types that the protocol has a code for. */
bool rows_have_declared_type(sqlite3_stmt *stmt, int columns);

/* What the rows of one compilation of a statement have in common */
struct row_shape {
	int compilations;
	int columns;
	bool declared; /* the result of rows_have_declared_type */
};

struct row_shape rows_shape(sqlite3_stmt *stmt);

/* Whether SQLite has compiled the statement again. It only does so before the first row. */
bool rows_shape_is_outdated(sqlite3_stmt *stmt, const struct row_shape *shape);

/* Appends the current row. `declared` is the result of rows_have_declared_type. */
int rows_append(sqlite3_stmt *stmt, struct buffer *buffer, int columns, bool declared);

/* The engine's function that chooses the code of a value. The edit makes it visible. */
int value_type(sqlite3_stmt *stmt, int i);

/* Ends a statement that has a row ready with an error. A write is rolled back, with its transaction. */
void rows_fail(sqlite3_stmt *stmt, int code, const char *message);

#endif
