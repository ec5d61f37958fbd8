#ifndef DQLITE4J_PARKING_H
#define DQLITE4J_PARKING_H

/*
 * Takes the write lock from a transaction between its statements, if its client has asked for row locks (rows/row_locks.h). Its next
 * statement queues for the lock (lock_queue.h), and first puts the changes back. Only the thread of Raft calls these functions, unless
 * one says otherwise. rows/rules.h has the rules.
 *
 * These are the states of such a transaction. It can end in each of them.
 *
 *   state     is_open  is_parked  who moves it on, and where
 *   new       no       no         Its first statement has the lock. When that ends, the transaction is holding. When it is refused, it
 *                                 is claiming if it keeps rows, or else still new. A statement in auto-commit mode is never open.
 *   claiming  no       yes        The queue gives the statement the lock again, and it is new.
 *   holding   yes      no         It is parked if it is idle and another one wants the lock, if its statement is refused, or if the answer
 *                                 waits for a pending commit. One that has written what can't be logged stays here.
 *   parked    yes      yes        The queue gives its next statement the lock, which puts the changes back, and it is holding.
 *                                 A long query runs in this state (private_query.h), and so does all of a detached transaction but its
 *                                 commit (detaching.h).
 */

#include <stdbool.h>
#include <stdint.h>

#include "detaching.h"
#include "overtaking.h"
#include "private_query.h"
#include "rows/row_locks.h"
#include "src/raft.h"
#include "src/tuple.h"

struct db;
struct exec;
struct gateway;
struct handle;
struct leader;

/*
 * What a client says about its next statements. Without ROW_LOCKS or TABLES at its first write, a transaction is never parked, and waits for
 * all who are.
 */
enum lock_mode {
	ROW_LOCKS = 1,
	EXCLUSIVE = 2, /* From now on, only the transactions of its family may be open beside it. */
	BRIEF = 4,     /* It is never parked, may write sqlite_sequence, and fails if it meets a row of another one. */
	PATIENT = 8,   /* The time of a wait begins again whenever its holder does something. */
	TABLES = 16,   /* In place of the whole database, it may keep only the tables that it uses. Earlier releases ignore this. */
	INSISTS = 32,  /* With that, it never passes the users of a table, as for LOCK TABLE. */
	DETACHES = 64,      /* It is detached as soon as it is open. With TABLES it owns the schema too, and each table that it reads. */
	REPEATS_LONG = 128, /* Its client repeats a statement that fails with FAILURE_LONG_WRITE. */
};

/* Of a connection. Times are those of uv_hrtime. */
struct parking {
	struct row_writer rows; /* first, so that a parked one leads to its connection. Without a db until the client asks */
	uint64_t mode;
	uint64_t row_wait; /* the milliseconds for which an open transaction waits for others */
	uint64_t outer;    /* the session whose transaction waits for this one, because they have one thread, or 0 */
	struct raft_timer timer;
	double put_back_ns_per_byte;
	uint64_t pauses; /* a bit for the first, second … statement of a transaction, set if its client has last paused after that */

	/* Of its transaction */
	bool is_open;      /* It has had the lock for a whole statement, with ROW_LOCKS. */
	bool is_exclusive;
	bool needs_snapshot; /* so guards can't take its place: it has read without them, or it may be outdated */
	uint64_t last_statement; /* its bit among the pauses, or 0. All from the 64th on share one. */
	uint64_t abandonments;
	uint64_t opened_ns;
	uint64_t idle_since_ns;
	uint64_t inner_began_ns;
	struct overtaking overtaking;
	uint64_t last_wanted_ns; /* when somebody has last given up waiting for it */

	/* Of its statement */
	bool is_rollback;
	enum { STATEMENT_ARRIVED, STATEMENT_RUNS, STATEMENT_HAS_RUN } stage;
	enum query_place query;
	struct long_write long_write;
	uint64_t arrived_ns;
	uint64_t blocker; /* the family that was last in its way, or 0 */
	bool was_alone; /* outside a transaction */
	bool lacks_pages;
	bool has_sent_rows;
	int loss;    /* the code of SQLite for which it could not be put back, or 0 */
	int refusal; /* the failure for which it does not wait or no longer waits, or 0 */
	struct {
		struct tuple_decoder decoder;
		struct cursor cursor;
		size_t offset;
		uint16_t schema_mark;
	} request;
};

int handle_row_locks(struct gateway *g, struct handle *req);

/* The caller passes the lock on. */
void parking_close(struct leader *leader);

/* The parked connections of a database, one after the other */
struct leader *parking_first(const struct db *db);
struct leader *parking_next(const struct leader *parked);

/* Whether it is parked, or can be between its statements */
bool parking_is_logged(const struct leader *leader);

/* Whether it has or wants its tables in place of the whole database */
bool parking_guards_tables(const struct leader *leader);

bool parking_needs_lock(const struct exec *exec);

uint64_t parking_time_to_put_back(const struct leader *leader);

/* Frees the lock of a connection that has to wait. Returns false if its transaction can't be parked. */
bool parking_give_up_lock(struct leader *holder);

/* The same for a statement that goes on without the lock. The next writer gets that in a later round of the loop. */
bool parking_leave_lock(struct leader *holder);

/* The same for a statement that has run in an open transaction, and whose answer has to wait. The caller passes the lock on. */
bool parking_steps_aside(struct leader *holder);

/* The keys that a transaction holds, or NULL if it has the whole database */
struct key_set *parking_keys(struct leader *leader);

/* Parks the holder if it is idle and another one could use the lock, or else looks again when that is due. */
void parking_free_lock(struct db *db);

/* The same, and then gives a free lock to the next writer. `at_once` says that Raft is not the caller. */
void parking_offer_lock(struct db *db, bool at_once);

/* When a statement has been compiled */
void parking_statement_arrived(struct leader *leader, uint64_t now_ns);

/* Before any statement runs */
void parking_before_run(struct exec *exec);

/* Whether the next statement begins by putting changes back */
bool parking_puts_back(const struct gateway *g);

/* Whether that takes longer than a quick statement, given whether its changes did */
bool parking_puts_back_slowly(const struct gateway *g, bool were_slow);

/* Does that, on the thread of the statement. Returns a code of SQLite. */
int parking_put_back(struct gateway *g);

/* After the statement has run. Returns whether it was undone, and must queue again. It may change the status of the statement. */
bool parking_repeats(struct exec *exec);

/* After its answer. This rolls the transaction back if its refusal says so. */
void parking_statement_ended(struct leader *leader);

#endif
