#ifndef DQLITE4J_MONITORING_H
#define DQLITE4J_MONITORING_H

/* The requests with which clients name themselves, and operators see a node and end its connections. */

#include "include/dqlite.h"
#include "src/gateway.h"

int handle_connections(struct gateway *g, struct handle *req);
int handle_end_connection(struct gateway *g, struct handle *req);
int handle_status(struct gateway *g, struct handle *req);
int handle_introduce(struct gateway *g, struct handle *req);

/* Sets a number that the status passes on. Only the caller knows the archive. Any thread may call this until the node is destroyed. */
DQLITE_API void dqlite_node_set_archive_state(dqlite_node *node, unsigned state);

#endif
