#ifndef DQLITE4J_CONNECTION_LIMIT_H
#define DQLITE4J_CONNECTION_LIMIT_H

/*
 * Enforces max-connections. A new socket may be a member's or an operator's, so it is always accepted, and a client is only
 * refused when it opens a database. The links of Raft leave the node's list of connections, and are not counted.
 */

#include <stdbool.h>
#include <stdint.h>

#include "include/dqlite.h"

struct gateway;
struct handle;

/* An extended code of SQLITE_CANTOPEN */
enum { FAILURE_TOO_MANY_CONNECTIONS = 14 | 101 << 8 };

struct connection_limit {
	uint64_t most; /* 0 for no limit */
	uint64_t next_warning_at;
};

/* To be called before the node starts. */
DQLITE_API void dqlite_node_set_max_connections(dqlite_node *node, uint64_t most);

/* Answers a request to open a database if there are too many connections. Returns false if it is to be handled. */
bool connection_limit_refuses(struct gateway *g, struct handle *req, const char *database);

/*
 * Before a socket is added to too many others, closes the one without a database that has been idle longest. Such sockets are
 * left by port scanners, and by leaked connections after a change of leader or an operator's disconnect.
 */
void connection_limit_make_room(dqlite_node *node);

#endif
