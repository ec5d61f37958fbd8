#ifndef DQLITE4J_COMPILATION_H
#define DQLITE4J_COMPILATION_H

/* Compiles statements on other threads than that of Raft: a long text, or views of views, can take seconds. */

#include <stdbool.h>

struct exec;

struct compilation {
	bool done;
	int result; /* of sqlite3_prepare_v2 */
	void (*resume)(struct exec *exec);
};

/* Returns true if the text of a request is compiled. Otherwise resume is called when it is. */
bool compilation_is_done(struct exec *exec, void (*resume)(struct exec *exec));

#endif
