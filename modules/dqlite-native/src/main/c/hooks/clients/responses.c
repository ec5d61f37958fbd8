#include "responses.h"

#include "src/lib/assert.h"
#include "src/protocol.h"
#include "src/response.h"

void respond_empty(struct handle *req)
{
	respond_word(req, 0);
}

void respond_word(struct handle *req, uint64_t word)
{
	const struct response_empty empty = { word };
	char *cursor = buffer__advance(req->buffer, response_empty__sizeof(&empty));
	dqlite_assert(cursor != NULL);
	response_empty__encode(&empty, &cursor);
	req->cb(req, 0, DQLITE_RESPONSE_EMPTY, 0);
}

static char *room(struct table *table, size_t size)
{
	char *cursor = table->failed ? NULL : buffer__advance(table->req->buffer, size);
	table->failed = cursor == NULL;
	return cursor;
}

static void add_word(struct table *table, uint64_t word)
{
	char *cursor = room(table, sizeof word);
	if (cursor != NULL) {
		uint64__encode(&word, &cursor);
	}
}

struct table table_begin(struct handle *req, const char *const *names, unsigned columns)
{
	struct table table = { .req = req, .start = buffer__offset(req->buffer), .columns = columns };
	add_word(&table, columns);
	for (unsigned i = 0; i < columns; i++) {
		const char *name = names[i];
		char *cursor = room(&table, text__sizeof(&name));
		if (cursor != NULL) {
			text__encode(&name, &cursor);
		}
	}
	return table;
}

void table_add(struct table *table, struct value *row)
{
	struct tuple_encoder encoder;
	table->failed = table->failed || tuple_encoder__init(&encoder, table->columns, TUPLE__ROW, table->req->buffer) != 0;
	for (unsigned i = 0; i < table->columns && !table->failed; i++) {
		table->failed = tuple_encoder__next(&encoder, &row[i]) != 0;
	}
}

void table_respond(struct table *table)
{
	add_word(table, DQLITE_RESPONSE_ROWS_DONE);
	if (table->failed) {
		table->req->buffer->offset = table->start;
		failure(table->req, SQLITE_NOMEM, sqlite3_errstr(SQLITE_NOMEM));
	} else {
		table->req->cb(table->req, 0, DQLITE_RESPONSE_ROWS, 0);
	}
}
