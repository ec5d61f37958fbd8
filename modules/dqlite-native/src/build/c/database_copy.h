#ifndef DQLITE4J_DATABASE_COPY_H
#define DQLITE4J_DATABASE_COPY_H

/* Copies a database. Only the two names are replicated, and each node copies its own pages. */

#include "../command.h"
#include "../gateway.h"
#include "../registry.h"

/* Handles the request of a client. The response follows when the entry has been applied. */
int handle_copy(struct gateway *g, struct handle *req);

/* Applies the entry. Returns a code of Raft. */
int database_copy_apply(struct registry *registry, const struct command_copy *command);

#endif
