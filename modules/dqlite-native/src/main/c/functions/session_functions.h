#ifndef DQLITE4J_SESSION_FUNCTIONS_H
#define DQLITE4J_SESSION_FUNCTIONS_H

/*
 * The SQL functions whose answers come from the connection: its clock, its time zone, and the purpose of its statement. A CHECK or
 * trigger has no parameters, so it gets by these what the driver binds for a statement.
 *
 * The time of a transaction is the one that its client has told. A client only knows one after a statement has asked for now(). Until
 * then it is the time of the first statement that needs it, which the client then adopts. So both always agree.
 *
 * Times are microseconds since 1970, or 0 for none. The twin in Java is SessionFunctions of the development node.
 */

#include <sqlite3.h>
#include <stddef.h>
#include <stdint.h>

struct told_by_client {
	void *zone; /* the table that dqlite_shift takes, or NULL */
	size_t zone_size;
	int64_t transaction_time;
};

int session_functions_register(sqlite3 *conn);

/* A statement begins, or begins anew after a wait. Both pointers stay valid until it has ended. */
void session_statement_runs(sqlite3 *conn, sqlite3_stmt *stmt, const struct told_by_client *told);

void session_statement_ended(sqlite3 *conn);

#endif
