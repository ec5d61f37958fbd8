#ifndef DQLITE4J_READ_PAUSE_H
#define DQLITE4J_READ_PAUSE_H

/*
 * The write-ahead log is only merged while nobody reads. If short reads overlap all the time, new ones wait for a moment,
 * until the others have ended.
 */

#include <stdint.h>

struct db;
struct exec;

/* Times are those of the loop, in milliseconds. */
struct read_pause {
	uint64_t until;
	uint64_t length;      /* of the last pause since the log was merged, or 0 */
	uint64_t at_log_size; /* when that pause began */

	/* As the connections have last shown it */
	uint64_t log_size;
	uint64_t oldest_read;
};

/* Notes what one connection to the database shows. The age is 0 if it does not read. */
void read_pause_note(struct db *db, uint64_t log_size, uint64_t read_age);

/* After all connections were noted: begins a pause, or uses it to merge the log. */
void read_pause_decide(struct db *db, uint64_t now);

/* How long a read has to wait, or 0 */
uint64_t read_pause_left(const struct exec *read);

#endif
