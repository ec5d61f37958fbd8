#ifndef DQLITE4J_CLIENT_MACHINE_H
#define DQLITE4J_CLIENT_MACHINE_H

/*
 * Finds out whether the machine of a client still answers. The questions are TCP's keepalive probes, which the client's
 * system answers even if its program is paused. Only the thread of Raft calls these functions.
 */

#include <stdbool.h>
#include <stdint.h>

struct conn;

struct client_machine {
	enum { SOCKET_NONE, SOCKET_OWN, SOCKET_TO_BE_FOUND, SOCKET_OF_JVM } socket;
	int descriptor;
	unsigned local_port; /* of a socket of the JVM */
	unsigned questions;  /* since it was last heard */
	uint64_t asked_at;
};

/* Notes the address of a new client, and lets the system close its connection after the limit keepalive. */
void client_machine_connected(struct conn *c);

/*
 * Asks a silent machine whose client is in the way of other writers. Returns for how many milliseconds it has been silent if
 * it counts as lost, and otherwise 0. To be called several times a second, for each connection that has a database.
 */
uint64_t client_machine_watch(struct conn *c, uint64_t now);

#endif
