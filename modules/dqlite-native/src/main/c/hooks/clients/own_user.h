#ifndef DQLITE4J_OWN_USER_H
#define DQLITE4J_OWN_USER_H

/*
 * Lets a node without a secret admit only its own user and root. It decides about each TCP connection before it serves it, so a
 * stranger's is never in the node's list, and counts for no limit.
 *
 * Usually the system names the user (socket_owner.h). A stranger gets a failure as the answer to its first request, and is closed.
 *
 * Where the system does not, the node has a password in a file that only its user can read (NodePassword.java). Every connection
 * then gets the failure, which names that file. All that it sends is dropped until the password has come. After that, it begins anew
 * with the version of the protocol. Only a few connections wait like this: a later one takes the place of the oldest.
 */

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

#include "include/dqlite.h"

enum { PASSWORD_SIZE = 32, REFUSAL_SIZE = 8192, MOST_UNPROVEN = 64 };

struct unproven_connection {
	dqlite_node *node;
	uv_stream_t *stream; /* NULL if the place is free */
	unsigned received;
	char last_bytes[PASSWORD_SIZE];
	char next_byte;
};

struct own_user {
	enum { ADMITS_EVERYBODY, ADMITS_BY_OWNER, ADMITS_BY_PASSWORD } rule;
	int kernel; /* of socket_owner_open, from the first connection on, so that a later shortage of descriptors can't prevent the question */
	char password[PASSWORD_SIZE];
	unsigned refusal_size;
	uint8_t refusal[REFUSAL_SIZE]; /* a whole response */
	uint64_t next_warning_at;
	unsigned next_place;
	struct unproven_connection unproven[MOST_UNPROVEN];
};

/* Like socket_owners_are_known. */
DQLITE_API int dqlite_knows_socket_owners(void);

/*
 * To be called before the node starts. `refusal` is the message for others. `password` has PASSWORD_SIZE characters, or is NULL if the
 * system names the users. Returns 0 or DQLITE_MISUSE.
 */
DQLITE_API int dqlite_node_admit_own_user(dqlite_node *node, const char *refusal, const char *password);

/* Returns whether the caller is to serve a connection that it has accepted. If not, the stream is no longer the caller's. */
bool own_user_admits(dqlite_node *node, uv_stream_t *stream);

/* Closes the socket to the kernel, and the connections that have not yet sent the password. */
void own_user_close(dqlite_node *node);

#endif
