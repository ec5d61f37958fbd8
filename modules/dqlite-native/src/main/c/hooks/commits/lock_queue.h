#ifndef DQLITE4J_LOCK_QUEUE_H
#define DQLITE4J_LOCK_QUEUE_H

/*
 * Decides who gets the write lock next: the statement that has arrived first, of those that nothing else keeps waiting. That may be a
 * reservation (reservation.h), or a parked transaction (parking.h) that has one of its keys, or beside which it can't run at all.
 *
 * A transaction that guards its tables (parking.h) takes turns with the others while all are quick: it begins when the young ones have ended,
 * and no new one begins until it pauses for a moment, waits, runs a private query, or is half a second old.
 *
 * overtaking.h says which new transactions pass a statement that waits for all who are parked. The transactions of one thread are a
 * family. They don't keep each other from the whole lock, and whoever waits for one of them waits for all. rows/rules.h has the rules.
 */

#include <stdbool.h>
#include <stdint.h>

#include "src/lib/queue.h"
#include "src/raft.h"

struct db;
struct exec;
struct leader;

/* Of a statement. Times are those of uv_hrtime, and stay when it runs again. */
struct queue_place {
	uint64_t arrived_ns; /* 0 until it is compiled */
	uint64_t blocked_ns; /* when another transaction was first in its way, or 0 */
	bool is_visited;     /* by the search for a deadlock */
};

struct lock_cause {
	const struct leader *blocked; /* the waiter, or an earlier one behind which it has waited */
	const struct leader *holder;  /* that is in the way of this one, or NULL unless that has row locks */
};

enum lock_demand { NOT_WANTED, WANTED, WANTED_BY_FAMILY };

void lock_queue_arrive(struct exec *exec);

/* Whether a statement must fail with RAFT_BUSY, because its wait could never end. Otherwise, a holder that has to wait gives up the lock. */
bool lock_queue_refuses(struct exec *exec);

/* Whether a parked transaction has what the statement of a connection needs */
bool lock_queue_is_blocked(const struct leader *leader);

/* Returns a table that one of them guards and the other has written, if that keeps the waiter from running, or 0. The holder is parked or idle. */
uint32_t lock_queue_contested_table(const struct leader *holder, const struct leader *waiter);

/* Whether no parked transaction keeps a statement from a free lock */
bool lock_queue_admits(const struct exec *exec);

/* Whether the statements of a connection need the database for its family alone */
bool lock_queue_wants_all(const struct leader *leader);

/* The milliseconds until its wait ends, or until it must be looked at again */
uint64_t lock_queue_timeout(struct exec *exec);

void lock_queue_enter(struct exec *exec);

/* Returns the entry of the statement that is to get a free lock, or NULL. */
queue *lock_queue_first(struct db *db);

/* When its timer has ended: whether it waits on, with a new one. An open transaction that only waits for its turn never gives up. */
bool lock_queue_goes_on(struct exec *exec, raft_timer_cb timer_ended);

/* Whether somebody could run if an idle holder were parked */
enum lock_demand lock_queue_demand(const struct leader *holder);

/* The number of statements that wait for the end of a connection's transaction. None of its statements may be running. */
unsigned lock_queue_waiters(const struct leader *holder);

/* Whether its statement has to wait for nothing but its turn */
bool lock_queue_awaits_turn(const struct leader *leader);

/* Whether the node rolls the transaction back after this refusal */
bool lock_queue_ends_transaction(int failure);

/* For a statement that waits or has been refused. The holder then counts as having blocked a writer. */
struct lock_cause lock_queue_find_cause(struct leader *waiter);

#endif
