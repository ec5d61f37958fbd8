#ifndef DQLITE4J_RESERVATION_H
#define DQLITE4J_RESERVATION_H

/*
 * Keeps the write lock of a database for the inner transactions of one that has stepped aside. The holder of the lock reserves
 * it under a token before it undoes its work. From then on, only connections that present this token get the lock, and they may
 * reserve it too. The reservation ends when the last of them gives it up or loses its database, as with a change of leader.
 */

#include <stdbool.h>
#include <stdint.h>

#include "src/lib/queue.h"

struct db;
struct gateway;
struct handle;
struct leader;

/* Of a connection to a database */
struct reservation {
	uint64_t token;    /* that it presents, or 0 */
	uint64_t since_ns; /* when it has reserved the lock, or 0 */
	queue link;
};

int handle_reserve(struct gateway *g, struct handle *req);

bool reservation_is_held(const struct leader *leader);

/* Returns the connection that has reserved the lock first, or NULL. */
struct leader *reservation_holder(const struct db *db);

/* The caller passes the lock on. */
void reservation_end(struct leader *leader);

/* Whether a connection may have the lock when it is free. */
bool reservation_admits(const struct leader *leader);

/* Whether a connection asks for the lock with the token of a reservation that has ended. Others may have written since. */
bool reservation_is_lost(const struct leader *leader);

/* Answers a statement that has failed for that reason, or returns false. */
bool reservation_report(struct gateway *g, struct handle *req, int status);

/* Of shared-commit.pl, which gives a free lock to the next writer. */
void pass_lock_on(struct db *db, bool has_committed);

#endif
