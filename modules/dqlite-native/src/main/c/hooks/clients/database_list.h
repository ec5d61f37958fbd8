#ifndef DQLITE4J_DATABASE_LIST_H
#define DQLITE4J_DATABASE_LIST_H

/* The request for the names of the leader's databases. They include empty ones that a client has only opened. */

#include "src/gateway.h"

int handle_databases(struct gateway *g, struct handle *req);

#endif
