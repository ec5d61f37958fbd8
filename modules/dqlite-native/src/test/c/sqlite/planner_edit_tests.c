/* The switch for our edits of the planner (sqlite-edits/planner-edits.pl) */

#include <sqlite3.h>
#include <string.h>

#include "support/tests.h"

static bool answers(sqlite3 *db, const char *sql, const char *part)
{
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK);
	const bool found = sqlite3_step(stmt) == SQLITE_ROW && strstr((const char *)sqlite3_column_text(stmt, 0), part) != NULL;
	sqlite3_finalize(stmt);
	return found;
}

TEST(connection_chooses_its_edits)
{
	sqlite3 *db;
	sqlite3 *other;
	sqlite3_stmt *prepared;
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK && sqlite3_open(":memory:", &other) == SQLITE_OK);
	assert(sqlite3_prepare_v2(db, "SELECT 1", -1, &prepared, NULL) == SQLITE_OK);

	assert(answers(db, "SELECT '<' || dqlite_planner_edits('hashed_groups,limit_costs') || '>'", "<limit_costs,hashed_groups>"));
	assert(answers(other, "SELECT dqlite_planner_edits()", "kept_plans"));
	assert(sqlite3_step(prepared) == SQLITE_ROW && sqlite3_stmt_status(prepared, SQLITE_STMTSTATUS_REPREPARE, 0) == 1);
	sqlite3_finalize(prepared);

	assert(sqlite3_exec(db, "SELECT dqlite_planner_edits('kept_plans,hashed')", NULL, NULL, NULL) == SQLITE_ERROR);
	assert(answers(db, "SELECT '<' || dqlite_planner_edits() || '>'", "<limit_costs,hashed_groups>"));
	assert(answers(db, "SELECT '<' || dqlite_planner_edits('') || '>'", "<>"));
	assert(sqlite3_close(db) == SQLITE_OK && sqlite3_close(other) == SQLITE_OK);
}
