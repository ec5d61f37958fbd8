#ifndef DQLITE4J_GIVEN_IDS_H
#define DQLITE4J_GIVEN_IDS_H

/*
 * Remembers the highest ID that each counter of AUTOINCREMENT has given, so that a rollback does not free it. A new row gets SQLite's ID
 * or the next one after that, whichever is higher. See docs/project/decisions/ids.md.
 *
 * A restart (btree_ids.h) makes the counter forget. If the restart is undone, the counter goes on after the IDs from before and after it.
 *
 * A transaction that steps aside is rehearsed: it reserves the write lock, rolls back to the savepoint that has opened it, and runs again.
 * It must then get the same IDs. On the same data SQLite proposes the same ones, so only the places where they were raised are kept.
 *
 * Only the holder of a database's write lock gives and restarts. A writer belongs to the thread that runs its connection.
 */

#include <pthread.h>
#include <stdbool.h>
#include <stddef.h>

#include "btree_ids.h"

#define NO_ID INT64_MIN

enum { COUNTER_BUCKETS = 1024 };

/* What hooks/commits/id_ceilings.h knows of a counter, on the thread of Raft */
struct id_ceiling {
	int64_t durable; /* No later leader gives an ID up to this one. */
	int64_t sent;    /* in the entry that is on its way, or NO_ID */
	uint64_t step;   /* 0 unless the ceiling is kept ahead */
	uint64_t raised_at;
	bool is_due;
	bool may_fall;
	struct id_counter *next_due;
	struct id_counter *next_sent;
};

/* It lasts at least as long as its database. */
struct id_counter {
	struct id_counter *next;
	int64_t given;     /* under the mutex */
	unsigned restarts; /* that may still be undone, under the mutex */
	struct id_ceiling ceiling;
	const char *table;
	char database[];
};

/* Of a node */
struct given_ids {
	pthread_mutex_t mutex;
	struct id_counter *buckets[COUNTER_BUCKETS];
};

/* What a writer has done to a counter */
struct counter_change {
	struct id_counter *counter;
	int64_t from;
	int64_t to;
	int savepoints; /* that were open */
};

struct counter_changes {
	struct counter_change *items;
	size_t count;
	size_t capacity;
};

/* Of a connection */
struct id_writer {
	struct id_watcher watcher;
	struct sqlite3 *db; /* NULL unless it is open */
	struct given_ids *ids;
	const char *database;

	/* Of its transaction */
	struct counter_changes restarts; /* from the highest given ID */
	struct counter_changes skips;    /* from the ID that SQLite has proposed to the one that the row has got */
	bool is_rehearsal;

	/* Of its statement */
	struct counter_changes uses; /* one for each counter, from the highest given ID before it to its own */
	size_t earlier_restarts;
	bool has_reservation;
	int refusal; /* the code of SQLite with which it fails if it uses a counter, or 0 */
};

void given_ids_init(struct given_ids *ids);
void given_ids_close(struct given_ids *ids);

/* These need the mutex. The first returns NULL if memory is short. The second lists all counters, from NULL to NULL. */
struct id_counter *given_ids_add(struct given_ids *ids, const char *database, const char *table);
struct id_counter *given_ids_next(const struct given_ids *ids, const struct id_counter *counter);

/* Frees the counter of a database that has no connection. This takes the mutex. */
void given_ids_remove(struct given_ids *ids, struct id_counter *counter);

/* Watches a connection, and gives it the function dqlite_given_id(table). Returns a code of SQLite. The name must last until the close. */
int id_writer_open(struct id_writer *writer, struct sqlite3 *db, struct given_ids *ids, const char *database);
void id_writer_close(struct id_writer *writer);

void id_writer_begin_statement(struct id_writer *writer, bool has_reservation, int refusal);

/* For a statement that has failed. Its IDs stay given. */
void id_writer_fail_statement(struct id_writer *writer);

/* For one that will run again. Nobody has seen its IDs, so they are free. */
void id_writer_undo_statement(struct id_writer *writer);

/* After a commit that is durable, the restarts stay. Any other end undoes them. */
void id_writer_end_transaction(struct id_writer *writer, bool has_committed);

#endif
