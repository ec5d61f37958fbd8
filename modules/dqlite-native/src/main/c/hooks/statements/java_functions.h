#ifndef DQLITE4J_JAVA_FUNCTIONS_H
#define DQLITE4J_JAVA_FUNCTIONS_H

/*
 * Calls the SQL functions that are written in Java. The other side of these structs is the class FunctionBridge.
 *
 * Only a statement thread calls them. On the thread of Raft they fail, because it must not wait for a function of unknown duration.
 * simple_programs.c keeps statements with such a function away from it.
 */

#include <sqlite3.h>
#include <stdint.h>

#include "include/dqlite.h"

enum { JAVA_MOST_ARGUMENTS = 16, JAVA_NAME_SIZE = 48 };

/* The types of a result beyond those of SQLite. The last two have a message. An error only depends on the arguments, and a shortage does not. */
enum { JAVA_NO_ANSWER = 0, JAVA_ERROR = 6, JAVA_SHORTAGE = 7 };

/* In place of the number of a function: copy the bytes that did not fit, or drop them if there is still no room. */
enum { JAVA_FETCH = -1 };

struct java_value {
	int64_t type;
	int64_t size; /* of the bytes. The caller gives a result its room here, and gets the size that it needs */
	union {
		int64_t integer;
		double real;
		void *bytes;
	};
};

/* Never throws. Only a thread that is attached may call it. */
typedef void (*java_entry)(int32_t function, const struct java_value *arguments, struct java_value *result);

struct java_function {
	char name[JAVA_NAME_SIZE];
	int32_t number;
	int32_t arguments;
	/* Attaches this thread to the JVM until it ends, and sets the entry unless that has failed. */
	void (*attach)(java_entry *entry);
};

/* Before the start. The table ends with an empty name, and stays valid until the node is destroyed. */
DQLITE_API void dqlite_node_set_functions(dqlite_node *node, const struct java_function *table);

/* The table is NULL without a JVM. */
int java_functions_register(sqlite3 *conn, const struct java_function *table);

#endif
