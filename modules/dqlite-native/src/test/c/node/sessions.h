#ifndef DQLITE4J_SESSIONS_H
#define DQLITE4J_SESSIONS_H

/*
 * Clients that send SQL to a single node, all from one thread. A test learns that a statement waits from the node's list of connections,
 * so its steps happen in the same order on any machine.
 *
 * The database has the table t (id, v) with the rows 1 to 4, whose v is empty. Tests append a letter to v, which shows who has written a
 * row, how often, and in which order.
 */

#include "hooks/commits/parking.h"
#include "hooks/node/node_limits.h"
#include "support/tests.h"

/* A test with a new node */
#define NODE_TEST(name)                 \
	static void name##_steps(void); \
	TEST(name)                      \
	{                               \
		sessions_begin();       \
		name##_steps();         \
		sessions_end();         \
	}                               \
	static void name##_steps(void)

#define APPEND(letter, rows) "UPDATE t SET v = v || '" #letter "' WHERE id IN (" rows ")"

/* The modes of the driver, beside ROW_LOCKS */
enum { WHOLE_LOCK = 0, FAMILY_LOCK = ROW_LOCKS | EXCLUSIVE, BRIEF_LOCK = ROW_LOCKS | BRIEF };

struct session {
	int fd;
	uint64_t number;
	char name[32]; /* "client 1" for the first of a test */
	uint64_t mode;
	uint64_t wait_milliseconds;
	uint64_t outer;
	uint8_t schema_version; /* for which its statements are meant, or 0 for any */

	/* Of its last answer */
	int failure; /* or 0 */
	uint64_t changes;
	size_t row_count;
	char text[2048]; /* the message of the failure, or the beginning of the rows, as in "1,a 2,b" */
};

void sessions_begin(void);
void sessions_end(void);

/* Opens one in auto-commit mode, which waits for locks as long as a test may take. */
struct session *session(uint64_t mode);

/* Opens one with row locks, and runs BEGIN and the statement. */
struct session *transaction(const char *sql);

/* Opens one with row locks that has the thread of another, and runs BEGIN. */
struct session *inner_transaction(const struct session *outer);

void set_mode(struct session *session, uint64_t mode);
void set_wait(struct session *session, uint64_t milliseconds);

/* Closes the socket. The node notices that a little later. */
void hang_up(struct session *session);

/* These do not wait for the answer. A text that begins with SELECT or has RETURNING is sent as a query. */
void send_sql(struct session *session, const char *sql);
void send_with_parameters(struct session *session, const char *sql, const char *text, int64_t number);

bool has_answer(const struct session *session);

/* These take the next answer. The first returns its failure or 0, and the others require one. */
int take_answer(struct session *session);
void succeeds(struct session *session);
void fails(struct session *session, int failure);

/* These send a statement, and take its answer. The last two send any text as a query. */
void run(struct session *session, const char *sql);
void run_failing(struct session *session, const char *sql, int failure);
void query(struct session *session, const char *sql);
void expect_rows(struct session *session, const char *sql, const char *rows);

/* Requires the committed values of t, as in "1a 2 3ba 4". */
void expect_table(const char *rows);

void expect_message(const struct session *session, const char *part);

/* These ask the list of connections until it says so. They fail if the session that is to wait gets an answer. */
void await_state(const struct session *session, const char *state);
void await_lock(const struct session *session, const char *lock);
void await_waiters(const struct session *holder, unsigned count, const struct session *waiter);

/* Sends a statement, and returns when the node counts it among the waiters of the holder. */
void send_blocked(struct session *session, const char *sql, const struct session *holder);

/* The same for a session with a short wait. On a slow machine that ends before the test has seen it, so this also returns at the answer. */
void send_impatient(struct session *session, const char *sql, const struct session *holder);

/* Sends a statement, and returns when it is in the queue. It may not have run yet. */
void send_queued(struct session *session, const char *sql);

/*
 * These take the write lock for a moment, so nobody may have or want the whole lock. Afterwards all earlier statements have run as far as
 * they can, and all open transactions are parked.
 */
void take_turn(void);
bool is_locked(int id);

/* Keeps an open transaction in the middle of a query that locks, and so with the write lock, until the test takes the answer. */
void send_unread_query(struct session *session);

uint64_t now_milliseconds(void);

#endif
