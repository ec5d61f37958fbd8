#include "whole_text.h"

#include <stdbool.h>
#include <string.h>

#include "hooks/node/node_limits.h"
#include "rows.h"
#include "src/protocol.h"

/* The driver takes the SQLState from the beginning. The development node has the same words. */
#define REFUSAL \
	"[22021] Column %d of the result has a text with the character U+0000, which can't be sent as text. Select" \
	" CAST(x AS BLOB) to get all its bytes%s"

static int refuse(sqlite3_stmt *stmt, int column)
{
	const bool writes = !sqlite3_stmt_readonly(stmt);
	char message[sizeof REFUSAL + 64];
	sqlite3_snprintf(sizeof message, message, REFUSAL, column + 1, writes ? ". The write was rolled back, with its transaction" : "");
	rows_fail(stmt, writes ? FAILURE_RETURNED_TEXT : SQLITE_ERROR, message);
	return SQLITE_ERROR;
}

int whole_text_check(sqlite3_stmt *stmt, const uint8_t *types, int columns)
{
	for (int i = 0; i < columns; i++) {
		const int type = types[i / 2] >> (i % 2 * 4) & 0xf;
		if (type != SQLITE_TEXT && type != DQLITE_ISO8601) {
			continue;
		}
		/* Unprotected, but nobody else uses the connection meanwhile */
		sqlite3_value *value = sqlite3_column_value(stmt, i);
		const unsigned char *text = sqlite3_value_text(value);
		if (text != NULL && memchr(text, 0, (size_t)sqlite3_value_bytes(value)) != NULL) {
			return refuse(stmt, i);
		}
	}
	return SQLITE_OK;
}
