#include "snapshot_check.h"

#include <stdio.h>
#include <string.h>

#include "hooks/vfs/database_locks.h"
#include "src/registry.h"

/* Such as "NULL value in t.c". The value of a generated column is computed again, and may differ now. */
static bool is_about_a_value(const char *finding)
{
	return sqlite3_strglob("[*]*", finding) != 0 && sqlite3_strglob("* value in *", finding) == 0;
}

/* An expression of the schema has failed for a row, or uses a function or collation that this build does not have. */
static bool is_about_an_expression(int status)
{
	return (status & 0xff) == SQLITE_ERROR || status == SQLITE_TOOBIG;
}

void snapshot_check_report(struct notices *notices, const char *database, const char *finding)
{
	/* A late snapshot may be tried again. Each node has its own thread. */
	static _Thread_local char last[NOTICE_SIZE];
	char text[NOTICE_SIZE];
	snprintf(text, sizeof text, "The database %s of the snapshot can't be loaded: %s", database, finding);
	if (strcmp(text, last) != 0) {
		strcpy(last, text);
		notices_add(notices, NOTICE_ERROR, "%s", text);
	}
}

/* SQLite checks all pages before it looks at the first row, so nothing is missed if an expression ends the check. */
static int run(sqlite3_stmt *check, const char *database, struct notices *notices)
{
	int rv;
	while ((rv = sqlite3_step(check)) == SQLITE_ROW) {
		const char *finding = (const char *)sqlite3_column_text(check, 0);
		if (finding == NULL) {
			rv = SQLITE_NOMEM;
			break;
		}
		if (strcmp(finding, "ok") != 0 && !is_about_a_value(finding)) {
			snapshot_check_report(notices, database, finding);
			return SQLITE_CORRUPT;
		}
	}
	if (rv == SQLITE_DONE || is_about_an_expression(rv)) {
		return SQLITE_OK;
	}
	snapshot_check_report(notices, database, sqlite3_errstr(rv));
	return rv;
}

int snapshot_check_pages(sqlite3 *conn, const char *database, struct notices *notices)
{
	/* Without its module, a virtual table is only checked as the tables that store it. */
	sqlite3_drop_modules(conn, NULL);
	sqlite3_stmt *check = NULL;
	/* The query makes the connection read the new schema now, and not when the check begins to run. */
	int rv = sqlite3_exec(conn, "PRAGMA ignore_check_constraints = ON; SELECT count(*) FROM sqlite_schema", NULL, NULL,
			      NULL);
	if (rv == SQLITE_OK) {
		rv = sqlite3_prepare_v2(conn, "PRAGMA quick_check", -1, &check, NULL);
	}
	if (rv == SQLITE_OK) {
		rv = run(check, database, notices);
	} else if (is_about_an_expression(rv)) {
		notices_add(notices, NOTICE_WARNING, "The database %s of the snapshot is loaded without a check of its pages: %s",
			    database, sqlite3_errmsg(conn));
		rv = SQLITE_OK;
	} else {
		snapshot_check_report(notices, database, sqlite3_errmsg(conn));
	}
	sqlite3_finalize(check);
	return rv;
}

bool snapshot_check_must_wait(struct registry *registry)
{
	static _Thread_local bool has_warned;
	sqlite3_vfs *vfs = sqlite3_vfs_find(registry->config->vfs.name);
	queue *item;
	QUEUE_FOREACH(item, &registry->dbs)
	{
		const struct db *db = QUEUE_DATA(item, struct db, queue);
		if (database_is_locked(vfs, db->filename)) {
			if (!has_warned) {
				notices_add(&registry->config->notices, NOTICE_WARNING,
					    "The dqlite node at %s loads the leader's snapshot later, because a statement from its own"
					    " leadership still locks the database %s. It applies no commits and does not lead until that"
					    " statement ends, or the node is restarted.",
					    registry->config->address, db->filename);
			}
			has_warned = true;
			return true;
		}
	}
	has_warned = false;
	return false;
}
