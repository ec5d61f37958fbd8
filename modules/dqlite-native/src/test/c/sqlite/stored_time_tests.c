/* What SQLite knows of stored dates and times (sqlite-edits/stored-times.pl) */

#include <string.h>

#include "planner/stored_times.h"
#include "sales.h"
#include "support/tests.h"

enum { ROWS = 100 };

static int calls;

static bool spell(const char *text, int bytes, char answer[COMPARED_TIME_LENGTH])
{
	const bool is_stored = bytes > COMPARED_TIME_LENGTH && text[COMPARED_TIME_LENGTH] == 'Z';
	memcpy(answer, text, is_stored ? COMPARED_TIME_LENGTH : 0);
	return is_stored;
}

static void convert(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	calls++;
	char answer[COMPARED_TIME_LENGTH + 1] = "other";
	if (sqlite3_value_type(arguments[0]) == SQLITE_TEXT) {
		spell((const char *)sqlite3_value_text(arguments[0]), sqlite3_value_bytes(arguments[0]), answer);
	}
	sqlite3_result_text(context, answer, -1, SQLITE_TRANSIENT);
}

static int number(sqlite3 *db, const char *sql)
{
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK && sqlite3_step(stmt) == SQLITE_ROW);
	const int result = sqlite3_column_int(stmt, 0);
	sqlite3_finalize(stmt);
	return result;
}

static int calls_for(sqlite3 *db, const char *arguments, const char *answer)
{
	char sql[200];
	sqlite3_snprintf(sizeof sql, sql, "SELECT count(*) FROM t WHERE dqlite_convert(%s, NULL) = %s", arguments, answer);
	calls = 0;
	assert(number(db, sql) == ROWS);
	return calls;
}

TEST(stored_timestamp_needs_no_call)
{
	sqlite3 *db;
	stored_times_ask(spell);
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK);
	sqlite3_create_function(db, "dqlite_convert", 4, SQLITE_UTF8 | SQLITE_DETERMINISTIC, NULL, convert, NULL, NULL);
	run_sql(db, "CREATE TABLE t AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100)"
		    " SELECT printf('%029d', i) AS day, printf('%029dZ', i) AS made, 'utc' AS type FROM n");

	assert(calls_for(db, "made, 'utc', -1", "day") == 1);
	assert(calls_for(db, "made, 'wall', -1", "day") == 1);
	assert(calls_for(db, "made, 'instant', -1", "day") == ROWS);
	assert(calls_for(db, "made, type, -1", "day") == ROWS);
	assert(calls_for(db, "made, 'utc', 3", "day") == ROWS);
	assert(calls_for(db, "day, 'utc', -1", "'other'") == ROWS);
	assert(calls_for(db, "CAST(made AS BLOB), 'utc', -1", "'other'") == ROWS);
	stored_times_ask(NULL);
	assert(calls_for(db, "made, 'utc', -1", "day") == ROWS);
	sqlite3_close(db);
}

/* A comparison with a cast has its affinity, and the cast itself takes another way. */
TEST(only_a_year_with_a_dash_is_no_number)
{
	static const char *const numbers[] = { "'2026'", "'20260'", "'202e-1'", "'2.0e-1'", "'    -1'", "'2026 '", "'20' || char(0) || '6-'" };
	static const char *const texts[] = { "'2026-03-01'", "'2026-'", "'2026-1'", "'202-6'" };
	sqlite3 *db;
	char sql[200];
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK);
	for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
		sqlite3_snprintf(sizeof sql, sql, "SELECT (%s) < CAST(1e9 AS NUMERIC)", numbers[i]);
		assert(number(db, sql) == 1);
	}
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		sqlite3_snprintf(sizeof sql, sql, "SELECT (%s) > CAST(1e9 AS NUMERIC)", texts[i]);
		assert(number(db, sql) == 1);
	}
	sqlite3_close(db);
}
