#include "rows.h"

#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "src/lib/serialize.h"
#include "src/protocol.h"

/* A row begins with the types of its values, four bits for each. */
enum { TYPE_BITS = 4, TYPES_PER_WORD = 16 };

bool rows_have_declared_type(sqlite3_stmt *stmt, int columns)
{
	static const char *const types[] = { "BOOLEAN", "DATE", "DATETIME", "TIMESTAMP" };
	for (int i = 0; i < columns; i++) {
		const char *name = sqlite3_column_decltype(stmt, i);
		for (size_t j = 0; name != NULL && j < sizeof types / sizeof *types; j++) {
			if (strcasecmp(name, types[j]) == 0) {
				return true;
			}
		}
	}
	return false;
}

struct row_shape rows_shape(sqlite3_stmt *stmt)
{
	const int columns = sqlite3_column_count(stmt);
	return (struct row_shape){
		.compilations = sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_REPREPARE, 0),
		.columns = columns,
		.declared = rows_have_declared_type(stmt, columns),
	};
}

bool rows_shape_is_outdated(sqlite3_stmt *stmt, const struct row_shape *shape)
{
	return sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_REPREPARE, 0) != shape->compilations;
}

/* A text is its bytes and a zero. A BLOB is a word with its length, and its bytes. Any other value is one word. */
static int append_value(struct buffer *buffer, sqlite3_value *value, int type)
{
	const bool is_text = type == SQLITE_TEXT || type == DQLITE_ISO8601;
	const char *bytes = NULL;
	size_t length = 0;
	int64_t word = 0;
	size_t size = sizeof word;
	if (is_text) {
		bytes = (const char *)sqlite3_value_text(value);
		if (bytes == NULL) {
			return SQLITE_NOMEM;
		}
		length = strlen(bytes);
		size = BytePad64(length + 1);
	} else if (type == SQLITE_BLOB) {
		bytes = sqlite3_value_blob(value);
		length = (size_t)sqlite3_value_bytes(value);
		if (bytes == NULL && length > 0) {
			return SQLITE_NOMEM;
		}
		size += BytePad64(length);
		word = (int64_t)length;
	} else if (type == SQLITE_FLOAT) {
		double real = sqlite3_value_double(value);
		memcpy(&word, &real, sizeof word);
	} else if (type != SQLITE_NULL) {
		word = sqlite3_value_int64(value);
	}

	char *cursor = buffer__advance(buffer, size);
	if (cursor == NULL) {
		return SQLITE_NOMEM;
	}
	/* The last word may have padding. */
	memset(cursor + size - sizeof word, 0, sizeof word);
	if (!is_text) {
		int64__encode(&word, &cursor);
	}
	if (length > 0) {
		memcpy(cursor, bytes, length);
	}
	return SQLITE_OK;
}

int rows_append(sqlite3_stmt *stmt, struct buffer *buffer, int columns, bool declared)
{
	const size_t header = buffer__offset(buffer);
	if (buffer__advance(buffer, BytePad64((size_t)(columns + 1) / 2)) == NULL) {
		return SQLITE_NOMEM;
	}
	uint64_t types = 0;
	for (int i = 0; i < columns; i++) {
		/* Unprotected, but nobody else uses the connection meanwhile */
		sqlite3_value *value = sqlite3_column_value(stmt, i);
		int type = sqlite3_value_type(value);
		if (declared && type != SQLITE_NULL) {
			type = value_type(stmt, i);
		}
		int rv = append_value(buffer, value, type);
		if (rv != SQLITE_OK) {
			return rv;
		}
		const int place = i % TYPES_PER_WORD;
		types |= (uint64_t)type << (place * TYPE_BITS);
		if (place == TYPES_PER_WORD - 1 || i == columns - 1) {
			char *cursor = buffer__cursor(buffer, header + (size_t)i / TYPES_PER_WORD * sizeof types);
			uint64__encode(&types, &cursor);
			types = 0;
		}
	}
	return SQLITE_OK;
}

void rows_fail(sqlite3_stmt *stmt, int code, const char *message)
{
	sqlite3 *conn = sqlite3_db_handle(stmt);
	/* A reset alone would commit a write. */
	sqlite3_interrupt(conn);
	sqlite3_step(stmt);
	sqlite3_reset(stmt);
	sqlite3_set_errmsg(conn, code, message);
}
