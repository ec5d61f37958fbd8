#ifndef DQLITE4J_CLIENTS_H
#define DQLITE4J_CLIENTS_H

/* Connections to SQLite that use row locks as a node would. */

#include <sqlite3.h>

#include "rows/row_locks.h"

enum { RESULT_SIZE = 1 << 16 };

struct database {
	char path[256];
	struct row_budget budget;
	struct row_locks locks;
};

struct client {
	sqlite3 *db;
	struct database *database;
	bool has_row_locks;
	bool guards_tables;
	bool detaches;       /* before the next statement of an open transaction */
	bool defines;        /* so it owns the schema then */
	bool keeps_lock;     /* after its statements, so that it is not parked */
	bool leaves_pending; /* its next commit */
	struct row_writer writer;
	struct tracer tracer;
	char result[RESULT_SIZE]; /* of its last statement: rows, counts and the error */
};

void database_create(struct database *database);
void database_delete(struct database *database);

void client_open(struct client *client, struct database *database, bool has_row_locks);
void client_close(struct client *client);

/*
 * Runs a statement, and parks its transaction if it can. Returns the code of SQLite, which is ROWS_MUST_WAIT if the statement was undone.
 * The client must then repeat it, or give it up.
 */
int client_run(struct client *client, const char *sql);
void client_give_up(struct client *client);

/* Runs a query of a parked transaction without the write lock. Returns the code with which its changes were put back. */
int client_query_privately(struct client *client, const char *sql);

/* Commits, and adds the trace to those of the pending commits. */
void client_commit_pending(struct client *client);

/* The same for a statement that must succeed. Returns its rows. */
const char *client_require(struct client *client, const char *sql);

/* Fails unless indexes, checks and foreign keys hold. */
void client_check(struct client *client);

#endif
