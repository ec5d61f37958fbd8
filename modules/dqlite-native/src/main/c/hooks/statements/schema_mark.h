#ifndef DQLITE4J_SCHEMA_MARK_H
#define DQLITE4J_SCHEMA_MARK_H

/*
 * The header of a request may say for which schema its statement was written: 0x8000, and the low 15 bits of PRAGMA
 * schema_version. Under another schema, the statement does not run. Of several statements in a text, the first is checked.
 *
 * A definition may commit between the statements of an open transaction, and so in the middle of a batch. Those that use nothing which it
 * has changed still run.
 *
 * The connection itself is asked, so snapshots, its own changes and pending commits count as they do for the statement. A
 * query then runs in the same read transaction, which makes the question nearly free.
 */

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

struct gateway;

struct schema_mark {
	uint16_t unchecked; /* of the current request, or 0 */
	bool differs;
	bool is_asking;        /* whether the question has not been reset */
	sqlite3_stmt *question; /* or NULL */
};

void schema_mark_request_begins(struct gateway *g);

/*
 * Returns SQLITE_OK if the statement may run, SQLITE_SCHEMA if not, or the error that the connection has. Any thread may ask,
 * outside a part of a statement_run. Only a query that can't write may keep the snapshot.
 */
int schema_mark_check(struct gateway *g, bool keeps_snapshot);

/* Releases the snapshot. This clears the error of the connection. */
void schema_mark_statement_ended(struct schema_mark *mark);

void schema_mark_close(struct schema_mark *mark);

#endif
