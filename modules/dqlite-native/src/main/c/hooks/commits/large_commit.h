#ifndef DQLITE4J_LARGE_COMMIT_H
#define DQLITE4J_LARGE_COMMIT_H

/*
 * Sends the commit of a large transaction (spilled_frames.h) as parts (drafts.h), one at a time. Another thread reads each part, so
 * the node goes on answering. The statement keeps the database's write lock meanwhile. Only the last part commits, so a failure
 * before that leaves no doubt.
 */

#include <stdbool.h>
#include <stdint.h>

#include "include/dqlite.h"

struct db;
struct exec;
struct gateway;
struct large_commit;

/* Whether the statement has committed a large transaction in SQLite */
bool large_commit_is_due(const struct exec *exec);

/* `resume` is called when the status of the statement is known. */
void large_commit_begin(struct exec *exec, void (*resume)(struct exec *exec));

/* The commit that is being sent for a database. Both may be NULL. */
const struct large_commit *large_commit_of(const struct db *db);

/* In bytes */
struct commit_progress {
	uint64_t sent;
	uint64_t total;
};

/* Of all databases */
struct commit_progress large_commits_progress(dqlite_node *node);

/* For the holder of a write lock: tells the log from time to time how far its transaction has come, if that needs the disk. */
void large_commit_tell_progress(struct gateway *g);

/* Pauses the parts, as for an archive that has fallen behind. Any thread may call this until the node is destroyed. */
DQLITE_API void dqlite_node_hold_parts(dqlite_node *node, int holds);

#endif
