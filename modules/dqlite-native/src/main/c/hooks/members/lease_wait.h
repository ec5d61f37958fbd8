#ifndef DQLITE4J_LEASE_WAIT_H
#define DQLITE4J_LEASE_WAIT_H

/*
 * Holds a statement back until the lease covers the time of its arrival. It then sees every commit that was confirmed before it
 * was sent. Writes wait too, because one that changes nothing or fails is a read.
 *
 * Nothing is refused here. A leader that no majority answers steps down, and then refuses the statement like any other.
 */

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

struct conn;
struct dqlite_node;

/* of a connection */
struct lease_wait {
	uint64_t since;              /* 0 if no request waits */
	void (*run)(struct conn *c);
};

void lease_wait_start(struct dqlite_node *node);
void lease_wait_close(struct dqlite_node *node);

/* Lets the waiting requests be looked at as soon as the running callback has ended. */
void lease_wait_wake(struct dqlite_node *node);

/* Calls `run` for the request that the connection has just read, now or later. It is not called after the connection's end. */
void lease_wait_admit(struct conn *c, void (*run)(struct conn *c));

#endif
