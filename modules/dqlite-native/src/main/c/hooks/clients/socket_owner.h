#ifndef DQLITE4J_SOCKET_OWNER_H
#define DQLITE4J_SOCKET_OWNER_H

/*
 * Asks Linux which user has the other end of a TCP connection within this machine. The question (sock_diag, as 'ss' uses it) names
 * one socket by its two addresses, and the kernel answers it inside the call that sends it. So nothing here waits.
 */

#include <stdbool.h>
#include <sys/types.h>

/* Returns a socket for these questions, which one thread at a time may use, or -1 with errno. */
int socket_owner_open(void);

/*
 * Returns 0 and sets `user`, or else an errno. ENOTCONN says that no process of this machine has the other end, because it is
 * closed or elsewhere. What was sent before the close can still be read, and nobody answers for it. After any other
 * error, `kernel` may hold an answer that belongs to no later question, and must be closed.
 */
int socket_owner_of_peer(int kernel, int descriptor, uid_t *user);

/* Returns whether the system answers such questions. Sandboxes and emulators may not. This can wait for a module of the kernel. */
bool socket_owners_are_known(void);

#endif
