#ifndef DQLITE4J_DETACHING_H
#define DQLITE4J_DETACHING_H

/*
 * Says when a transaction is detached (rows/detached.h), and which of its statements need the write lock. It is detached if its changes
 * outgrow their log, or if its client asks for that, as for a definition.
 *
 * A write that keeps others waiting is broken off. Its transaction is then detached too, unless that would have to wait long. Without a
 * transaction it fails, and its client repeats it in one.
 *
 * Only the thread of Raft calls these functions, unless one says otherwise.
 */

#include <stdbool.h>
#include <stdint.h>

struct exec;
struct leader;

/* Of a statement */
struct long_write {
	uint64_t wanted_since_ns; /* of its run */
	unsigned reports;         /* of its progress since then */
	bool is_broken_off;
};

/* Whether its client has asked for the schema, which only one can own */
bool detaching_defines(const struct leader *leader);

/* Before a statement runs or runs again: says what it waits for. */
void detaching_arrive(struct leader *leader);

/* When it may run. If it has waited to own tables, it takes them, and gives the write lock up. */
void detaching_take_tables(struct leader *leader);

/* Before it runs without the lock. Returns a code of SQLite. */
int detaching_before_run(struct leader *leader);

/* The thread of a statement asks this after it has run for so long. */
bool detaching_breaks_off(struct leader *holder, uint64_t nanoseconds);

/* Whether it only waits for tables to spare others, and could do without them */
bool detaching_is_optional(const struct leader *leader);

/* After any statement has run for the last time */
void detaching_after_run(struct exec *exec);

#endif
