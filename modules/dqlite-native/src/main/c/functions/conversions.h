#ifndef DQLITE4J_CONVERSIONS_H
#define DQLITE4J_CONVERSIONS_H

#include <sqlite3.h>

enum stored_type {
	TYPE_DATE,
	TYPE_TIME,
	TYPE_TIMESTAMP,
	TYPE_WALL,
	TYPE_INSTANT,
	TYPE_UTC,
	TYPE_FIRST,
	TYPE_LAST,
	TYPE_BOOLEAN,
	TYPE_UUID,
	TYPE_JSON,
	TYPE_TEXT,
	TYPE_INTEGER,
	TYPE_DOUBLE,
	TYPE_NUMBER,
};

/* dqlite_convert(value, type, size, name) gives a value the form in which its type is stored. */
void sql_convert(sqlite3_context *context, sqlite3_value **arguments);

#endif
