#ifndef DQLITE4J_ROW_LOCKS_H
#define DQLITE4J_ROW_LOCKS_H

/*
 * Lets several write transactions be open in a database, although SQLite has one write lock. All but the holder of that lock are parked:
 * they have no changed pages, only a log of their changes, and they hold the keys of these. See docs/project/decisions/row-locks.md.
 *
 * A statement that meets a key of a parked transaction fails, and is then undone. Its caller runs it again later. Meanwhile it keeps the
 * rows that it has got, as claims, or a statement that needs many rows would never find them all free. For that, even a statement outside
 * a transaction is parked. A write that can't be logged while anybody is parked is undone too, and keeps nothing.
 *
 * A transaction may also guard each table that it uses. Then nobody else commits a change of such a table before it ends, so all that it
 * has read is still true at its own commit. Others can't begin to write the table, and those who have written it can only roll back.
 *
 * A transaction that outgrows its log may be detached (detached.h). It then stays parked until its commit.
 *
 * A commit that is still pending keeps its keys as well (traces.h). They refuse no statement, but make it depend on that commit.
 *
 * One thread calls these functions, except that any may put a transaction back and run its statement. rules.h has the rules.
 */

#include <pthread.h>
#include <stdatomic.h>

#include "btree_pages.h"
#include "row_log.h"
#include "table_set.h"
#include "traces.h"

/* Of all databases of a node */
struct row_budget {
	atomic_size_t limit; /* for the logs of parked transactions. 0 for none */
	atomic_size_t used;
};

/* Of a database */
struct row_locks {
	pthread_mutex_t mutex;       /* for changing the list, and for a statement that reads it */
	struct row_writer *parked;   /* Their logs only change under the mutex. */
	struct traces traces;
	struct row_budget *budget;
	uint64_t seed;
	const char *appended_table; /* whose rowids are the order of commits, or NULL */
};

/* Why a statement was refused */
struct row_wait {
	enum {
		WAITS_FOR_NOTHING,
		WAITS_FOR_KEY,
		WAITS_FOR_ALL,
		WAITS_FOR_GUARD, /* of a table that it would write */
		WAITS_FOR_USERS, /* who have written or guard a table that it would guard. That only spares it a conflict with them */
		WAITS_FOR_TABLES, /* that it would own, until nobody else uses them */
	} kind;
	uint64_t key;
	unsigned holds; /* that are in its way */
	uint32_t root;  /* of the table or the key's b-tree, or 0 for an advisory lock */
};

struct tree_number {
	uint64_t name; /* a root, or a counter */
	int64_t value;
};

/* Of a connection */
struct row_writer {
	struct row_watcher watcher;
	struct sqlite3 *db;
	struct row_locks *locks;
	struct tracer *tracer;
	struct row_writer *next; /* while it is parked */

	/* Of its transaction */
	enum watch_level level;
	uint64_t family; /* which it shares with its outer and inner ones, or 0. Their tables don't keep each other waiting */
	bool is_parked;
	bool is_blank;     /* It is parked while it waits to guard its first table. It has nothing, so another one can have the whole database. */
	bool is_too_large; /* for its share of the budget */
	bool lacks_keys;   /* With WATCH_KEYS, it has had no room for some. A detached one has had none for its tables. */
	size_t parked_size;
	_Atomic uint32_t schema; /* in which its log has its meaning, or 0 */
	uint32_t appended_root; /* once it has appended a row, or 0 */
	struct row_log log;
	struct tree_number *numbers; /* the highest rowid in each table, and the value that it has given to each counter */
	size_t number_count;
	struct table_set written; /* or locked in. A rollback to a savepoint leaves both sets as they are */
	struct table_set guarded; /* also before its first write */

	/* For detached.h. It has written each table that it owns, and guards it. */
	bool is_detached;
	bool owns_all;
	bool is_redone;      /* Its own pages have got the changes of its log. */
	bool has_new_tables; /* since its last statement */
	struct table_set wanted;
	struct page_limits limits;
	struct schema_step step; /* of its commit */

	/* Of its statement */
	struct row_wait wait;
	bool may_detach; /* in place of taking the whole database, if its log is full */
	struct connection_counts counts;
	uint32_t earlier_guards;
	bool passes_users;     /* of the tables that it guards, because one of them waits for it */
	bool has_company;      /* Others were parked when it began. */
	bool is_rewriting;     /* a row, for an UPDATE */
	uint32_t rewrite_from; /* the place in the log where that began */
};

void row_locks_init(struct row_locks *locks, struct row_budget *budget, const char *appended_table);

/* Watches a connection, and gives it the functions dqlite_last_id(table) and dqlite_parked_id(table). Returns a code of SQLite. */
int row_writer_open(struct row_writer *writer, struct sqlite3 *db, struct row_locks *locks, struct tracer *tracer);
void row_writer_close(struct row_writer *writer);

/*
 * Begins a transaction. With WATCH_CHANGES it can be parked, and with WATCH_KEYS it only respects those who are. The level falls to
 * WATCH_COUNTERS when it writes what can't be logged, so nobody may be parked from then on.
 */
void row_writer_begin(struct row_writer *writer, enum watch_level level);

/* Forgets what the transaction has written, and releases its keys. One that goes on reading keeps its guards. */
void row_writer_end(struct row_writer *writer);

/* Lets the next statement guard its tables. One without the write lock needs a snapshot that lasts until the transaction has that. */
void row_writer_guard_tables(struct row_writer *writer);

/* Around each statement of the transaction. Returns ROWS_MUST_WAIT if it can't even begin. */
int row_writer_begin_statement(struct row_writer *writer);
void row_writer_end_statement(struct row_writer *writer);

/*
 * Undoes a statement that was refused and has been reset. It must be parked next if its log is not empty. The statement ends only after its
 * last attempt, or when it is given up, which frees its claims.
 */
void row_writer_undo_statement(struct row_writer *writer);

/* Returns false if it is not logged, or a statement runs. */
bool row_writer_park(struct row_writer *writer);

/* Frees the keys for its own statement. The caller has the write lock, and puts the changes back unless it rolls back. */
void row_writer_unpark(struct row_writer *writer);

/* Returns a code of SQLite. After a failure, the transaction must be rolled back. */
int row_writer_put_back(struct row_writer *writer);

/* The same for a connection that has begun to write, between btree_rows_begin_redo and its end, which this calls */
int row_writer_redo(struct row_writer *writer);

/*
 * The same for a query of a parked transaction, without the write lock. Its pages are dropped when the statement ends. After a failure,
 * as if they take too much memory, the transaction is as it was.
 */
int row_writer_put_back_for(struct row_writer *writer, struct sqlite3_stmt *query);

/* The keys of a transaction that has just committed, or NULL if it has held the whole database, or more keys than it could note */
struct key_set *row_writer_keys(struct row_writer *writer);

bool row_writers_are_family(const struct row_writer *first, const struct row_writer *second);

/* Whether a transaction that is parked or idle holds what the statement of another one was refused for. */
bool row_writer_blocks(const struct row_writer *holder, const struct row_writer *waiter);

/* Returns a table that such a transaction guards, and that another one has written, or 0. */
uint32_t row_writer_guards_against(const struct row_writer *holder, const struct row_writer *other);

#endif
