#ifndef DQLITE4J_TRACES_H
#define DQLITE4J_TRACES_H

/*
 * What the pending commits of a database have changed and locked. The holder of the write lock works on their pages, although they are
 * not durable yet and may still be lost. With these traces, its statement learns which of them it must wait for before it answers.
 *
 * One thread calls these functions, and none that changes the list while a statement sees it.
 */

#include "btree_traces.h"
#include "key_set.h"

/* All zeros is an empty one. */
struct traces {
	struct pending_trace *oldest;
	struct pending_trace *newest;
	struct pending_trace *spare;
	uint64_t last_number;
};

/* Comes before each traces_add, which then can't fail. Returns false if memory is short. */
bool traces_make_room(struct traces *traces);

/* Gives a connection's commit the next number, and takes over its trace and the keys that it has held. NULL stands for all keys. */
void traces_add(struct traces *traces, struct tracer *tracer, struct key_set *keys);

/* Forgets the commits up to a number, which are durable or lost. */
void traces_forget(struct traces *traces, uint64_t number);

/* Around each statement of the holder of the write lock. The first forgets the trace of an earlier transaction. */
void traces_begin_statement(const struct traces *traces, struct sqlite3 *db, struct tracer *tracer);
void traces_end_statement(struct sqlite3 *db);

/* These return the newest such commit, or 0. */
uint64_t traces_find_holder(const struct traces *traces, uint64_t key, unsigned holds);
uint64_t traces_find_covering_all(const struct traces *traces);

/* The same among those up to a number, for one that has changed a table that a statement reads */
uint64_t traces_find_read(const struct traces *traces, struct sqlite3_stmt *stmt, uint64_t number);

#endif
