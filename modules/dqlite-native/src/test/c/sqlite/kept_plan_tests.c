/* A prepared statement keeps its plans when its parameters change (sqlite-edits/kept-plans.pl) */

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "sales.h"
#include "support/faults.h"
#include "support/tests.h"

static sqlite3 *db;

static sqlite3_stmt *prepare(const char *sql)
{
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK);
	return stmt;
}

static int compilations(sqlite3_stmt *stmt)
{
	return sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_REPREPARE, 0);
}

/* Runs the statement with a text as its first parameter, and returns its rows. It must not read a whole table. */
static int rows_for(sqlite3_stmt *stmt, const char *text)
{
	assert(sqlite3_bind_text(stmt, 1, text, -1, SQLITE_TRANSIENT) == SQLITE_OK);
	int rows = 0;
	while (sqlite3_step(stmt) == SQLITE_ROW) {
		rows++;
	}
	assert(sqlite3_reset(stmt) == SQLITE_OK && sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_VM_STEP, 1) < SALES / 4);
	return rows;
}

static void finish(sqlite3_stmt *stmt)
{
	assert(sqlite3_next_stmt(db, NULL) == stmt && sqlite3_next_stmt(db, stmt) == NULL);
	assert(sqlite3_finalize(stmt) == SQLITE_OK && sqlite3_close(db) == SQLITE_OK);
}

TEST(pages_share_a_program)
{
	db = open_sales();
	sqlite3_stmt *stmt = prepare("SELECT id FROM sale WHERE id > ? ORDER BY id LIMIT ? OFFSET ?");
	for (int i = 0; i < 20; i++) {
		sqlite3_bind_int(stmt, 2, 10 + i);
		sqlite3_bind_int(stmt, 3, i);
		assert(rows_for(stmt, "0") == 10 + i);
	}
	assert(compilations(stmt) == 0);
	sqlite3_bind_int(stmt, 2, 0);
	assert(rows_for(stmt, "0") == 0);
	sqlite3_bind_int(stmt, 2, -1);
	assert(rows_for(stmt, "19900") == 81 && compilations(stmt) == 1);
	finish(stmt);
}

TEST(common_and_rare_values_each_keep_their_program)
{
	db = open_sales();
	sqlite3_stmt *stmt = prepare("SELECT * FROM sale WHERE state = ? ORDER BY made LIMIT 20");
	for (int i = 0; i < 5; i++) {
		assert(rows_for(stmt, "done") == 20 && rows_for(stmt, "lost") == 4 && rows_for(stmt, "open") == 20 && rows_for(stmt, "") == 0);
	}
	assert(compilations(stmt) == 2);
	finish(stmt);
}

TEST(prefixes_share_a_program)
{
	db = open_sales();
	run_sql(db, "INSERT INTO customer (name) VALUES (CAST('c399x' AS BLOB)), ('я'), ('яд'), ('ѐ')");
	sqlite3_stmt *stmt = prepare("SELECT id FROM customer WHERE name GLOB ?");
	assert(rows_for(stmt, "c399*") == 12 && rows_for(stmt, "c12?") == 10 && rows_for(stmt, "c7") == 1 && rows_for(stmt, "я*") == 2);
	assert(rows_for(stmt, "c39[12]*") == 22 && rows_for(stmt, "1*") == 0 && compilations(stmt) == 1);
	assert(sqlite3_exec(db, "SELECT dqlite_prefix_start('')", NULL, NULL, NULL) == SQLITE_ERROR);
	finish(stmt);
}

TEST(partial_index_serves_only_its_value)
{
	db = open_sales();
	run_sql(db, "CREATE INDEX of_lost ON sale (note) WHERE state = 'lost'");
	sqlite3_stmt *stmt = prepare("SELECT note FROM sale WHERE state = ? AND note >= 0 ORDER BY note LIMIT 10");
	for (int i = 0; i < 5; i++) {
		assert(rows_for(stmt, "lost") == 4 && rows_for(stmt, "gone") == 0 && rows_for(stmt, "none") == 0);
	}
	assert(compilations(stmt) == 1);
	finish(stmt);
}

TEST(spare_programs_end_with_their_schema)
{
	db = open_sales();
	sqlite3_stmt *stmt = prepare("SELECT * FROM sale WHERE state = ? ORDER BY made LIMIT 20");
	assert(rows_for(stmt, "done") == 20 && rows_for(stmt, "lost") == 4);
	run_sql(db, "ALTER TABLE sale ADD COLUMN added");
	assert(rows_for(stmt, "done") == 20 && sqlite3_column_count(stmt) == 6);
	assert(rows_for(stmt, "lost") == 4 && sqlite3_column_count(stmt) == 6);

	/* This expires all statements, and leaves the schema as it is. */
	const int before = compilations(stmt);
	run_sql(db, "SELECT dqlite_planner_edits(dqlite_planner_edits())");
	assert(rows_for(stmt, "lost") == 4 && rows_for(stmt, "done") == 20 && compilations(stmt) == before + 2);

	run_sql(db, "DROP TABLE sale");
	assert(sqlite3_step(stmt) == SQLITE_ERROR && sqlite3_step(stmt) == SQLITE_ERROR);
	sqlite3_reset(stmt);
	finish(stmt);
}

TEST(statement_that_loses_the_edit_is_compiled_for_each_limit)
{
	db = open_sales();
	sqlite3_stmt *stmt = prepare("SELECT id FROM sale WHERE id > ? LIMIT ?");
	run_sql(db, "SELECT dqlite_planner_edits('')");
	for (int limit = 10; limit < 13; limit++) {
		sqlite3_bind_int(stmt, 2, limit);
		assert(rows_for(stmt, "0") == limit);
	}
	finish(stmt);
}

static const char WORDS[] =
	"CREATE TABLE word (id INTEGER PRIMARY KEY, exact TEXT, blind TEXT COLLATE NOCASE, any, state TEXT);"
	"CREATE INDEX by_exact ON word (exact); CREATE INDEX by_blind ON word (blind); CREATE INDEX by_any ON word (any DESC);"
	"CREATE INDEX by_lower ON word (lower(exact)); CREATE INDEX of_a ON word (id) WHERE state = 'a'; CREATE INDEX of_one ON word (id) WHERE any = 1;"
	"WITH part(p) AS (VALUES (''), ('a'), ('A'), ('b'), ('1'), ('-'), ('я'), ('ѿ'), ('*'), (x'ff'), (x'7f'), (x'efbfbd')),"
	" text(t) AS (SELECT a.p || b.p FROM part a, part b),"
	" value(v) AS (SELECT t FROM text UNION ALL SELECT CAST(t AS BLOB) FROM text UNION ALL VALUES (1), (11), (-1), (1.5), (NULL))"
	" INSERT INTO word SELECT NULL, v, v, v, substr(v, 1, 1) FROM value;"
	"ANALYZE; UPDATE sqlite_stat1 SET stat = stat || ' noskipscan'; ANALYZE sqlite_schema";

static const char *const QUERIES[] = {
	"SELECT id FROM word WHERE exact GLOB ?1 ORDER BY exact, id LIMIT ?3 OFFSET ?4",
	"SELECT id FROM word WHERE exact GLOB ?1 ORDER BY exact DESC, id DESC",
	"SELECT id FROM word WHERE any GLOB ?1 ORDER BY any, id",
	"SELECT id FROM word WHERE lower(exact) GLOB ?1 OR exact GLOB ?2 ORDER BY id",
	"SELECT id FROM word WHERE blind LIKE ?1 ORDER BY id LIMIT ?3",
	"SELECT id FROM word WHERE blind LIKE ?1 ESCAPE '*' ORDER BY id",
	"SELECT id, state FROM word WHERE state = ?1 OR any = ?3 ORDER BY id",
	"SELECT id, state FROM word WHERE state = ?1 ORDER BY id LIMIT ?3",
	"SELECT id, any FROM word WHERE any = ?3 ORDER BY id",
	"SELECT id FROM word WHERE exact IN (?1, ?2, ?3) ORDER BY blind, id LIMIT 5 OFFSET ?4",
	"SELECT a.id, b.id FROM word a LEFT JOIN word b ON b.exact GLOB ?1 AND b.state = a.state WHERE a.id < 30 ORDER BY 1, 2 LIMIT ?3",
	"SELECT id FROM word WHERE exact GLOB ?1 UNION ALL SELECT id FROM word WHERE blind = ?2 ORDER BY 1 LIMIT ?3",
	"SELECT key FROM json_each('[1, 2, 3, 4]') LIMIT ?3 OFFSET ?4",
};

static void bind_at_random(struct random *random, sqlite3_stmt *const stmts[2])
{
	static const char *const parts[] = { "", "", "a", "A", "b", "1", "-", "я", "ѿ", "*", "*", "%", "?", "[ab]", "\xff", "\x7f", "\xd1", "\xef\xbf\xbd" };
	static const int numbers[] = { -1, 0, 1, 1, 2, 11, 70, 600, 5000, 40000 };
	for (int i = 1; i <= sqlite3_bind_parameter_count(stmts[0]); i++) {
		char text[16];
		const char *first = parts[random_below(random, COUNT_OF(parts))];
		snprintf(text, sizeof text, "%s%s", first, parts[random_below(random, COUNT_OF(parts))]);
		const int number = numbers[random_below(random, COUNT_OF(numbers))];
		const unsigned type = random_below(random, 12);
		for (int j = 0; j < 2; j++) {
			assert((i > 2 || type == 0 ? sqlite3_bind_int(stmts[j], i, number) :
				type == 1	   ? sqlite3_bind_null(stmts[j], i) :
				type == 2	   ? sqlite3_bind_blob(stmts[j], i, text, (int)strlen(text), SQLITE_TRANSIENT) :
						     sqlite3_bind_text(stmts[j], i, text, -1, SQLITE_TRANSIENT)) == SQLITE_OK);
		}
	}
}

TEST(random_values_get_the_answers_of_new_statements)
{
	sqlite3 *plain;
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK && sqlite3_open(":memory:", &plain) == SQLITE_OK);
	run_sql(db, WORDS);
	run_sql(plain, WORDS);
	run_sql(plain, "SELECT dqlite_planner_edits('')");
	for (size_t i = 0; i < COUNT_OF(QUERIES); i++) {
		sqlite3_stmt *stmts[2] = { prepare(QUERIES[i]) };
		assert(sqlite3_prepare_v2(plain, QUERIES[i], -1, &stmts[1], NULL) == SQLITE_OK);
		for (int round = 0; round < 300; round++) {
			bind_at_random(random, stmts);
			assert(checksum_of_rows(stmts[0]) == checksum_of_rows(stmts[1]));
		}
		assert(compilations(stmts[0]) < compilations(stmts[1]));
		sqlite3_finalize(stmts[0]);
		sqlite3_finalize(stmts[1]);
	}
	assert(sqlite3_close(db) == SQLITE_OK && sqlite3_close(plain) == SQLITE_OK);
}

TEST(failed_allocations_leave_right_programs)
{
	sqlite3 *plain;
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK && sqlite3_open(":memory:", &plain) == SQLITE_OK);
	assert(sqlite3_db_config(db, SQLITE_DBCONFIG_LOOKASIDE, NULL, 0, 0) == SQLITE_OK);
	run_sql(db, WORDS);
	run_sql(plain, WORDS);
	run_sql(plain, "SELECT dqlite_planner_edits('')");
	faults.random = *random;
	for (size_t i = 0; i < COUNT_OF(QUERIES); i++) {
		sqlite3_stmt *stmts[2] = { prepare(QUERIES[i]) };
		assert(sqlite3_prepare_v2(plain, QUERIES[i], -1, &stmts[1], NULL) == SQLITE_OK);
		for (int round = 0; round < 100; round++) {
			bind_at_random(random, stmts);
			faults.allocations = 100;
			const int result = sqlite3_step(stmts[0]);
			faults.allocations = 0;
			assert(result == SQLITE_ROW || result == SQLITE_DONE || result == SQLITE_NOMEM);
			sqlite3_reset(stmts[0]);
			assert(checksum_of_rows(stmts[0]) == checksum_of_rows(stmts[1]));
		}
		sqlite3_finalize(stmts[0]);
		sqlite3_finalize(stmts[1]);
	}
	assert(faults.memory_errors > 100);
	assert(sqlite3_close(db) == SQLITE_OK && sqlite3_close(plain) == SQLITE_OK);
}
