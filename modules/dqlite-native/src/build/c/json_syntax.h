#ifndef DQLITE4J_JSON_SYNTAX_H
#define DQLITE4J_JSON_SYNTAX_H

#include "characters.h"

/* Whether a text follows RFC 8259, and is nested no deeper than the JSON functions of SQLite support. */
bool json_is_valid(struct reader text);

#endif
