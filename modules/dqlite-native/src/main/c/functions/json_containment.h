#ifndef DQLITE4J_JSON_CONTAINMENT_H
#define DQLITE4J_JSON_CONTAINMENT_H

#include <sqlite3.h>

/* PostgreSQL's @> of two texts, or NULL if one does not pass json_is_valid. The twin in Java is JsonContainment. */
void sql_json_contains(sqlite3_context *context, sqlite3_value **arguments);

#endif
