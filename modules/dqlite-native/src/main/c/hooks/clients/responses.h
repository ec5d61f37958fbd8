#ifndef DQLITE4J_RESPONSES_H
#define DQLITE4J_RESPONSES_H

/* Answers to our own requests. */

#include <stdbool.h>
#include <stdint.h>

#include "src/gateway.h"

/* The engine's function. An edit makes it visible. */
void failure(struct handle *req, int code, const char *message);

void respond_empty(struct handle *req);

/* The same response, with a value in the word that it does not use otherwise */
void respond_word(struct handle *req, uint64_t word);

/* Rows in one message. If memory runs out, the answer is a failure. */
struct table {
	struct handle *req;
	size_t start;
	unsigned columns;
	bool failed;
};

#define TABLE_TEXT(value) { .type = SQLITE_TEXT, .text = (value) }
#define TABLE_NUMBER(value) { .type = SQLITE_INTEGER, .integer = (int64_t)(value) }

struct table table_begin(struct handle *req, const char *const *names, unsigned columns);
void table_add(struct table *table, struct value *row);
void table_respond(struct table *table);

#endif
