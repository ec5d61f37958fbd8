#ifndef DQLITE4J_JSON_SYNTAX_H
#define DQLITE4J_JSON_SYNTAX_H

#include "characters.h"

/* Whether a text follows RFC 8259, and is nested no deeper than the JSON functions of SQLite support. */
bool json_is_valid(struct reader text);

/* A value or a key. The members of an array or object follow it, each value of an object behind its key. */
struct json_part {
	int start;  /* the offset of its first byte */
	int length; /* in bytes; 0 for a key */
	int size;   /* 1 plus the number of parts inside it */
};

/* Lists the parts of a text as far as there is room. Returns how many it has, or 0 if it is not valid. */
int json_read(struct reader text, struct json_part *parts, int room);

#endif
