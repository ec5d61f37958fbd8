#ifndef DQLITE4J_JSON_DOCUMENT_H
#define DQLITE4J_JSON_DOCUMENT_H

/* An argument with standard JSON, and where its parts are. The whole document is the part 0. */

#include "function_calls.h"
#include "json_syntax.h"

enum { PARTS_ON_STACK = 512 };

/* Its text is valid, which all that read it rely on. */
struct document {
	struct reader text;
	struct json_part *parts;
	struct json_part few[PARTS_ON_STACK];
};

/* Returns false if the value is no document, or the call has failed. Only otherwise it must be freed. */
bool read_document(struct document *d, sqlite3_context *context, sqlite3_value *value);
void free_document(struct document *d);

static inline struct reader text_from(const struct document *d, int part)
{
	return (struct reader){ d->text.at + d->parts[part].start, d->text.end };
}

static inline int behind(const struct document *d, int part)
{
	return part + d->parts[part].size;
}

/* The first character of a part, and '0' for all numbers */
static inline char kind(const struct document *d, int part)
{
	const char first = *text_from(d, part).at;
	return first == '-' || is_digit(first) ? '0' : first;
}

#endif
