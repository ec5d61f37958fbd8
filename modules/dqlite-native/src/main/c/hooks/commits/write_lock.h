#ifndef DQLITE4J_WRITE_LOCK_H
#define DQLITE4J_WRITE_LOCK_H

/* Records who holds the write lock of a database and who waits for it. */

#include <stddef.h>
#include <stdint.h>

struct db;
struct leader;

/* Of the current holder. Times are those of uv_hrtime, and 0 if nobody has waited. */
struct write_lock {
	uint64_t progress_reports; /* of its holder, in the log (large_commit.h) */
	uint64_t held_since_ns;
	_Atomic uint64_t last_wanted_ns; /* which the thread of its statement reads too */
};

/* Of all databases of a node since its start */
struct lock_meters {
	uint64_t waits;
	uint64_t wait_ns;
	uint64_t timeouts;
	uint64_t holds;
	uint64_t hold_ns;
	uint64_t abandonments; /* of pending commits, which holders of the lock may have seen */
};

/* Takes a time of uv_hrtime. */
uint64_t milliseconds_since(uint64_t ns);

/* Sets the active leader of a database, which may be NULL. */
void write_lock_give(struct db *db, struct leader *holder);

void write_lock_wait_begins(struct leader *waiter);

/* The status says why. Does nothing if it has not waited. */
void write_lock_wait_ends(struct leader *waiter, int status);

/* Writes the text of a lock timeout. */
void write_lock_describe(const struct db *db, char *text, size_t size);

#endif
