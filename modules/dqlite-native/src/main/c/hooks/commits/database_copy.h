#ifndef DQLITE4J_DATABASE_COPY_H
#define DQLITE4J_DATABASE_COPY_H

/* Copies a database. Only the two names are replicated, and the copy shares the pages of its source. */

#include "src/command.h"
#include "src/gateway.h"
#include "src/registry.h"

/* Handles the request of a client. The response follows when the entry has been applied. */
int handle_copy(struct gateway *g, struct handle *req);

/* Applies the entry. Returns a code of Raft. */
int database_copy_apply(struct registry *registry, const struct command_copy *command);

/* Gives a database the pages of a table. Returns a code of SQLite, and a connection or NULL, which the caller closes. */
int database_copy_replace(struct registry *registry, const char *name, const struct page_table *table, sqlite3 **conn);

#endif
