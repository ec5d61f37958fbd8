#include "snapshot_check.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

/* Such as "NULL value in t.c". The value of a generated column is computed again, and may differ now. */
static bool is_about_a_value(const char *finding)
{
	return sqlite3_strglob("[*]*", finding) != 0 && sqlite3_strglob("* value in *", finding) == 0;
}

int snapshot_check_pages(sqlite3 *conn, const char *database)
{
	/* Without its module, a virtual table is only checked as the tables that store it. */
	sqlite3_drop_modules(conn, NULL);
	sqlite3_stmt *check = NULL;
	int rv = sqlite3_exec(conn, "PRAGMA ignore_check_constraints = ON", NULL, NULL, NULL);
	if (rv == SQLITE_OK) {
		rv = sqlite3_prepare_v2(conn, "PRAGMA quick_check", -1, &check, NULL);
	}
	const char *damage = NULL;
	while (rv == SQLITE_OK && (rv = sqlite3_step(check)) == SQLITE_ROW) {
		const char *finding = (const char *)sqlite3_column_text(check, 0);
		if (finding == NULL) {
			rv = SQLITE_NOMEM;
		} else if (strcmp(finding, "ok") == 0 || is_about_a_value(finding)) {
			rv = SQLITE_OK;
		} else {
			damage = finding;
			rv = SQLITE_CORRUPT;
		}
	}
	if (rv != SQLITE_DONE) {
		fprintf(stderr, "dqlite: the database %s of the snapshot can't be loaded: %s\n", database,
			damage != NULL ? damage : sqlite3_errstr(rv));
	}
	sqlite3_finalize(check);
	return rv == SQLITE_DONE ? SQLITE_OK : rv;
}
