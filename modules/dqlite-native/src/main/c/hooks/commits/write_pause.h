#ifndef DQLITE4J_WRITE_PAUSE_H
#define DQLITE4J_WRITE_PAUSE_H

/*
 * Backpressure for writers. Entries stay in memory until a snapshot that contains them is written, and so does the WAL. If they
 * outgrow the log's share of the memory, as after a DELETE of most rows, the next transaction waits for that snapshot.
 */

#include <stdbool.h>

struct exec;

struct write_pause {
	void (*resume)(struct exec *exec); /* NULL unless the statement has waited */
};

/* Returns true if the statement waits. `resume` is then called later, and asks again. */
bool write_pause_holds_back(struct exec *exec, void (*resume)(struct exec *exec));

#endif
