#ifndef DQLITE4J_MONITORING_H
#define DQLITE4J_MONITORING_H

/* The requests with which clients name themselves, and operators see a node and end its connections. */

#include "src/gateway.h"

int handle_connections(struct gateway *g, struct handle *req);
int handle_end_connection(struct gateway *g, struct handle *req);
int handle_status(struct gateway *g, struct handle *req);
int handle_introduce(struct gateway *g, struct handle *req);

#endif
