/* What the planner makes of the summaries of columns (sqlite-edits/column-statistics.pl) */

#include <math.h>
#include <stdint.h>
#include <string.h>

#include "sales.h"
#include "support/faults.h"
#include "support/tests.h"

enum { ITEMS = 20000 };

#define HOUR 3600.0

/* 2020-01-01 */
#define FIRST_TIME 1577836800.0

static double key_of(sqlite3 *db, const char *value)
{
	char sql[200];
	sqlite3_stmt *stmt;
	sqlite3_snprintf(sizeof sql, sql, "SELECT dqlite_statistics_key(%s)", value);
	assert(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK && sqlite3_step(stmt) == SQLITE_ROW);
	const double key = sqlite3_column_double(stmt, 0);
	sqlite3_finalize(stmt);
	return key;
}

static void store_summary(sqlite3 *db, const char *table, const char *column, const double *figures, size_t count)
{
	uint8_t bytes[8 * 300];
	for (size_t i = 0; i < 8 * count; i++) {
		uint64_t bits;
		memcpy(&bits, &figures[i / 8], sizeof bits);
		bytes[i] = (uint8_t)(bits >> (56 - 8 * (i % 8)));
	}
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(db, "INSERT INTO sqlite_stat4 VALUES (?, NULL, 'column 1', ?, NULL, ?)", -1, &stmt, NULL) == SQLITE_OK);
	sqlite3_bind_text(stmt, 1, table, -1, SQLITE_STATIC);
	sqlite3_bind_text(stmt, 2, column, -1, SQLITE_STATIC);
	sqlite3_bind_blob(stmt, 3, bytes, (int)(8 * count), SQLITE_STATIC);
	assert(sqlite3_step(stmt) == SQLITE_DONE);
	sqlite3_finalize(stmt);
}

/* The figures are rows, NULLs, distinct values, the share of an unlisted one, the scatter, the number of common values, these, and the bounds. */
#define SUMMARY(db, table, column, ...) \
	store_summary(db, table, column, (double[]){ __VA_ARGS__ }, sizeof((double[]){ __VA_ARGS__ }) / sizeof(double))

static void first_argument(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	sqlite3_result_value(context, arguments[0]);
}

/* An item is made each hour. One in a hundred is 'open' and not paid, and one in five hundred has a note. */
static sqlite3 *open_items(void)
{
	sqlite3 *db;
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK);
	sqlite3_create_function(db, "dqlite_convert", -1, SQLITE_UTF8 | SQLITE_DETERMINISTIC, NULL, first_argument, NULL, NULL);
	run_sql(db, "CREATE TABLE brand (id INTEGER PRIMARY KEY, name TEXT, rank INT);"
		    "CREATE TABLE item (id INTEGER PRIMARY KEY, brand INT, made TEXT, price INT, state TEXT, paid INT, note TEXT, code INT);"
		    "CREATE TABLE line (id INTEGER PRIMARY KEY, item INT, code INT);"
		    "CREATE INDEX by_brand ON item (brand); CREATE INDEX by_made ON item (made); CREATE INDEX by_price ON item (price);"
		    "CREATE INDEX by_item ON line (item);"
		    "ANALYZE;"
		    "WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 19999) INSERT INTO item"
		    " SELECT i, i % 200, datetime('2020-01-01', i || ' hours'), i * 7919 % 20000, iif(i % 100 = 0, 'open', 'done'),"
		    " i % 100 > 0, iif(i % 500 = 0, 'note', NULL), i FROM n;"
		    "INSERT INTO brand SELECT id, 'b' || id, id FROM item WHERE id < 200;"
		    "INSERT INTO line SELECT id, id, id FROM item;"
		    "INSERT INTO sqlite_stat1 VALUES ('brand', NULL, '1000'), ('item', 'by_brand', '20000 60'), ('item', 'by_made', '20000 1'),"
		    " ('item', 'by_price', '20000 1'), ('line', 'by_item', '20000 3')");
	SUMMARY(db, "brand", "id", 200, 0, 200, 0.005, 0, 0, 0, 199);
	SUMMARY(db, "brand", "name", 200, 0, 200, 0.005, 0, 0);
	SUMMARY(db, "brand", "rank", 200, 0, 200, 0.005, 0, 0, 0, 199);
	SUMMARY(db, "item", "id", ITEMS, 0, ITEMS, 1.0 / ITEMS, 0, 0, 0, ITEMS - 1);
	SUMMARY(db, "item", "brand", ITEMS, 0, 200, 0.005, 1, 0, 0, 199);
	SUMMARY(db, "item", "made", ITEMS, 0, ITEMS, 1.0 / ITEMS, 0, 0, FIRST_TIME, FIRST_TIME + (ITEMS - 1) * HOUR);
	SUMMARY(db, "item", "price", ITEMS, 0, ITEMS, 1.0 / ITEMS, 1, 0, 0, ITEMS / 2, ITEMS - 1);
	SUMMARY(db, "item", "state", ITEMS, 0, 2, 0.0002, 0, 2, key_of(db, "'open'"), 0.01, key_of(db, "'done'"), 0.99);
	SUMMARY(db, "item", "paid", ITEMS, 0, 2, 0.0002, 0, 2, 0, 0.01, 1, 0.99);
	SUMMARY(db, "item", "note", ITEMS, 0.998, 1, 0.002, 0, 0);
	SUMMARY(db, "item", "code", ITEMS, 0, ITEMS, 1.0 / ITEMS, 0, 0, 0, ITEMS - 1);
	SUMMARY(db, "line", "id", ITEMS, 0, ITEMS, 1.0 / ITEMS, 0, 0, 0, ITEMS - 1);
	SUMMARY(db, "line", "item", ITEMS, 0, ITEMS, 1.0 / ITEMS, 0, 0, 0, ITEMS - 1);
	SUMMARY(db, "line", "code", ITEMS, 0, ITEMS, 1.0 / ITEMS, 0, 0, 0, ITEMS - 1);
	run_sql(db, "ANALYZE sqlite_schema");
	return db;
}

static sqlite3_stmt *prepare(sqlite3 *db, const char *before, const char *sql)
{
	sqlite3_stmt *stmt;
	char *text = sqlite3_mprintf("%s%s", before, sql);
	assert(sqlite3_prepare_v2(db, text, -1, &stmt, NULL) == SQLITE_OK);
	sqlite3_free(text);
	return stmt;
}

static int steps_of(sqlite3_stmt *stmt)
{
	checksum_of_rows(stmt);
	return sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_VM_STEP, 1);
}

/* Fails unless the first loop of the plan has this text. */
static void assert_begins(sqlite3 *db, const char *from, const char *loop)
{
	sqlite3_stmt *stmt = prepare(db, "EXPLAIN QUERY PLAN SELECT * FROM ", from);
	assert(sqlite3_step(stmt) == SQLITE_ROW);
	const char *first = (const char *)sqlite3_column_text(stmt, 3);
	if (strstr(first, loop) == NULL) {
		munit_errorf("%s begins with %s, and not with %s", from, first, loop);
	}
	sqlite3_finalize(stmt);
}

#define JOINED "line l JOIN item i ON i.id = l.item JOIN brand b ON b.id = i.brand WHERE "

static void assert_plan_has(sqlite3 *db, const char *query, const char *loop)
{
	sqlite3_stmt *stmt = prepare(db, "EXPLAIN QUERY PLAN ", query);
	while (sqlite3_step(stmt) == SQLITE_ROW) {
		if (strstr((const char *)sqlite3_column_text(stmt, 3), loop) != NULL) {
			sqlite3_finalize(stmt);
			return;
		}
	}
	munit_errorf("%s has no %s", query, loop);
}

/* The tables only have their statistics. A page of the large one is not in the cache when its next row is needed. */
TEST(large_table_is_read_in_its_own_order)
{
	sqlite3 *db;
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK);
	run_sql(db, "CREATE TABLE brand (id INTEGER PRIMARY KEY, name TEXT); CREATE TABLE item (id INTEGER PRIMARY KEY, brand INT, price INT, note);"
		    "CREATE INDEX by_brand ON item (brand); CREATE INDEX by_price ON item (price); ANALYZE;"
		    "INSERT INTO sqlite_stat1 VALUES ('brand', NULL, '20000'), ('item', 'by_brand', '1000000 50'), ('item', 'by_price', '1000000 1')");
	SUMMARY(db, "brand", "id", 20000, 0, 20000, 5e-5, 0, 0, 0, 19999);
	SUMMARY(db, "item", "id", 1e6, 0, 1e6, 1e-6, 0, 0, 0, 1e6);
	SUMMARY(db, "item", "brand", 1e6, 0, 20000, 5e-5, 1, 0, 0, 19999);
	SUMMARY(db, "item", "price", 1e6, 0, 1e6, 1e-6, 1, 0, 0, 1e6);
	run_sql(db, "ANALYZE sqlite_schema");
	assert_begins(db, "brand b JOIN item i ON i.brand = b.id", "SCAN i");
	assert_begins(db, "brand b JOIN item i ON i.brand = b.id WHERE b.id < 200", "SEARCH b");
	assert_begins(db, "item WHERE price < 150000", "SCAN item");
	assert_begins(db, "item WHERE price < 20000", "INDEX by_price");
	sqlite3_close(db);
}

TEST(wide_range_beats_a_scattered_index_that_only_spares_a_sort)
{
	sqlite3 *db = open_items();
	assert_plan_has(db, "SELECT count(DISTINCT brand) FROM item WHERE made >= '2020-02-01' AND made < '2020-12-01'", "INDEX by_made");
	assert_plan_has(db, "SELECT DISTINCT price FROM item WHERE made >= '2020-02-01' AND made < '2020-12-01'", "INDEX by_made");
	assert_plan_has(db, "SELECT * FROM item WHERE made >= '2020-02-01' AND made < '2020-08-01' ORDER BY price", "INDEX by_made");
	assert_plan_has(db, "SELECT * FROM item ORDER BY price LIMIT 9", "INDEX by_price");
	assert_plan_has(db, "SELECT count(DISTINCT brand) FROM item", "COVERING INDEX by_brand");
	assert(sqlite3_close(db) == SQLITE_OK);
}

TEST(join_begins_at_the_narrowest_filter)
{
	sqlite3 *db = open_items();
	assert_begins(db, JOINED "b.name IN ('b1', 'b2') AND i.state = 'done'", "SCAN b");
	assert_begins(db, JOINED "b.rank < 3 AND i.paid = 1", "SCAN b");
	assert_begins(db, JOINED "b.rank BETWEEN 3 AND 5 AND i.note IS NULL", "SCAN b");
	assert_begins(db, JOINED "(b.name = 'b1' OR b.rank > 197) AND i.paid", "SCAN b");
	assert_begins(db, JOINED "b.name = 'b1' AND i.made BETWEEN '2020-01-01' AND '2022-01-01'", "SCAN b");
	assert_begins(db, JOINED "b.rank > 3 AND i.state = 'open'", "SCAN i");
	assert_begins(db, JOINED "b.rank > 3 AND NOT i.paid", "SCAN i");
	assert_begins(db, JOINED "b.rank > 3 AND i.paid IS NOT TRUE", "SCAN i");
	assert_begins(db, JOINED "b.rank > 3 AND i.state <> 'done'", "SCAN i");
	assert_begins(db, JOINED "b.rank > 3 AND i.note IS NOT NULL", "SCAN i");
	assert_begins(db, JOINED "i.state = 'done' AND 100 > l.code", "SCAN l");
	sqlite3_close(db);
}

/* If a.brand = b.id counted beside the search by i.brand = b.id, each brand would seem to have one item, and these be paired first. */
TEST(equal_columns_count_once)
{
	sqlite3 *db = open_items();
	sqlite3_stmt *stmt = prepare(db, "", "SELECT count(*) FROM brand b JOIN item i ON i.brand = b.id JOIN item a ON a.brand = b.id"
					     " JOIN line l ON l.item = i.id WHERE b.rank < 5 AND l.code < 10000");
	munit_assert_int(steps_of(stmt), <, 15 * ITEMS);
	sqlite3_finalize(stmt);
	sqlite3_close(db);
}

TEST(narrower_range_gets_its_index)
{
	sqlite3 *db = open_items();
	assert_begins(db, "item WHERE made > '2022-04-01' AND price BETWEEN 0 AND 10000", "by_made");
	assert_begins(db, "item WHERE made >= date('2022-04-10', '-7 days') AND price BETWEEN 0 AND 10000", "by_made");
	assert_begins(db, "item WHERE made BETWEEN '2020-01-01' AND '2021-01-01' AND price < 200", "by_price");
	assert_begins(db, "item WHERE made >= '2021-01-01 1' AND made <= '2021-01-01 15:00:00Z' AND brand = 5", "by_made");
	assert_begins(db, "item WHERE made BETWEEN '2020-01-01' AND '2023-01-01'", "SCAN item");
	/* The rows of a price are all over the table. */
	assert_begins(db, "item WHERE made < '2020-12-01'", "by_made");
	assert_begins(db, "item WHERE price < 8000", "SCAN item");
	/* Rows may have come since. */
	assert_begins(db, "item WHERE made > '2030-01-01' AND price BETWEEN 5 AND 10", "by_price");
	assert_begins(db, "item WHERE made > '2030-01-01' AND price BETWEEN 0 AND 1000", "by_made");
	run_sql(db, "SELECT dqlite_planner_edits('')");
	assert_begins(db, "item WHERE made > '2022-04-01' AND price BETWEEN 0 AND 10000", "by_price");
	sqlite3_close(db);
}

/* The items of the last 83 days are a tenth. If that counted twice, they would seem fewer than the lines. */
TEST(second_test_of_a_time_does_not_count)
{
	sqlite3 *db = open_items();
	assert_begins(db,
		      "item i JOIN line l ON l.item = i.id JOIN line m ON m.code = l.code WHERE l.id < 800 AND i.made >= '2022-01-20'"
		      " AND dqlite_convert(i.made, 'utc', -1, NULL) > '2022-01-20 00:00:00.000000000'",
		      "SEARCH l");
	sqlite3_close(db);
}

TEST(plan_is_kept_while_its_values_keep_as_much)
{
	sqlite3 *db = open_items();
	sqlite3_stmt *stmt = prepare(db, "", "SELECT count(note) FROM item WHERE id BETWEEN ? AND ? AND price BETWEEN ? AND ?");
	for (int i = 0; i < 40; i++) {
		const int narrow = 1 + 2 * (i % 2);
		sqlite3_bind_int(stmt, narrow, 100 * i);
		sqlite3_bind_int(stmt, narrow + 1, 100 * i + 40);
		sqlite3_bind_int(stmt, 4 - narrow, 10 * i);
		sqlite3_bind_int(stmt, 5 - narrow, 10 * i + 10000);
		assert(steps_of(stmt) < 500);
	}
	assert(sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_REPREPARE, 0) == 2);
	sqlite3_finalize(stmt);

	stmt = prepare(db, "", "SELECT count(*) FROM " JOINED "b.name = ?");
	for (int i = 0; i < 3; i++) {
		sqlite3_bind_text(stmt, 1, i == 0 ? "b1" : "b2", -1, SQLITE_STATIC);
		assert(steps_of(stmt) < 5000);
	}
	assert(sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_REPREPARE, 0) == 0);
	sqlite3_finalize(stmt);
	sqlite3_close(db);
}

TEST(outdated_summary_does_not_compare_all_pairs)
{
	sqlite3 *db = open_items();
	run_sql(db, "UPDATE item SET state = 'new', paid = 0 WHERE id < 500");
	static const char *const queries[] = {
		"SELECT count(*) FROM item i LEFT JOIN line l ON l.code = i.code WHERE state = 'new' AND NOT paid",
		"SELECT count(*) FROM item i JOIN line l ON l.code = i.code WHERE state = 'new' AND NOT paid",
		"WITH l AS MATERIALIZED (SELECT code FROM line) SELECT count(*) FROM item i"
		" WHERE state = 'new' AND NOT paid AND (SELECT count(*) FROM l WHERE l.code = i.code) > 0",
	};
	for (size_t i = 0; i < COUNT_OF(queries); i++) {
		sqlite3_stmt *stmt = prepare(db, "", queries[i]);
		munit_assert_int(steps_of(stmt), <, 30 * ITEMS);
		sqlite3_finalize(stmt);
	}
	sqlite3_close(db);
}

TEST(spellings_of_a_value_have_one_key)
{
	sqlite3 *db = open_items();
	assert(key_of(db, "'2020-01-01'") == FIRST_TIME && key_of(db, "'1970-01-01 00:00:01.5'") == 1.5);
	assert(key_of(db, "'2020-03-01T10:00Z'") == FIRST_TIME + (60 * 24 + 10) * HOUR);
	assert(key_of(db, "'2020-03-01 1'") == key_of(db, "'2020-03-01 10:00:00.000000000'"));
	assert(key_of(db, "'2.50'") == 2.5 && key_of(db, "-7") == -7 && key_of(db, "9e999") == 0x1p111);
	assert(key_of(db, "'Open  '") == key_of(db, "'open'") && key_of(db, "'open'") != key_of(db, "'done'"));
	assert(key_of(db, "''") == 0x1p112 && key_of(db, "zeroblob(500)") >= 0x1p112);
	sqlite3_close(db);
}

static int stored_summaries(sqlite3 *db)
{
	sqlite3_stmt *stmt = prepare(db, "", "SELECT count(*) FROM sqlite_stat4 WHERE idx IS NULL");
	assert(sqlite3_step(stmt) == SQLITE_ROW);
	const int count = sqlite3_column_int(stmt, 0);
	sqlite3_finalize(stmt);
	return count;
}

TEST(no_summary_outlives_the_name_of_its_column)
{
	static const char *const changes[] = { "ALTER TABLE brand DROP rank", "ALTER TABLE brand RENAME rank TO place",
					       "ALTER TABLE brand RENAME TO maker", "DROP TABLE brand", "ANALYZE brand" };
	for (size_t i = 0; i < COUNT_OF(changes); i++) {
		sqlite3 *db = open_items();
		sqlite3_stmt *stmt = prepare(db, "", "SELECT count(*) FROM item WHERE price < ?");
		const int before = stored_summaries(db);
		run_sql(db, changes[i]);
		assert(stored_summaries(db) == before - 3);
		sqlite3_bind_int(stmt, 1, 10);
		assert(steps_of(stmt) < 100);
		sqlite3_finalize(stmt);
		sqlite3_close(db);
	}
}

static const char *const any_queries[] = {
	"SELECT count(*), sum(l.id) FROM " JOINED "b.rank < ?1 AND i.price BETWEEN ?1 AND 900 AND i.state IN ('open', ?1, x'00')",
	"SELECT count(*) FROM item WHERE (made > ?1 OR NOT paid) AND note NOT NULL AND brand = 100 AND state NOT GLOB 'd*'",
	"SELECT count(*) FROM brand a JOIN brand b ON a.rank = b.rank WHERE a.name IS NOT ?1 AND (a.id, a.rank) > (1, 2)",
	"SELECT id FROM item WHERE price > -?1 + 19000 AND made <= coalesce((SELECT NULL), '2021-01-01' || '~') ORDER BY id LIMIT 5",
};

/* Returns a checksum of the answers. */
static unsigned run_queries(sqlite3 *db)
{
	unsigned checksum = 0;
	for (size_t i = 0; i < COUNT_OF(any_queries); i++) {
		sqlite3_stmt *stmt = prepare(db, "", any_queries[i]);
		sqlite3_bind_int(stmt, 1, 101);
		checksum = checksum * 31 + checksum_of_rows(stmt);
		sqlite3_finalize(stmt);
	}
	return checksum;
}

TEST(damaged_summaries_change_no_answer)
{
	static const double values[] = { 0, 0, 1, 1, 2, 3, 0.5, -1, 101, 20000, 1e33, -1e33, 1e-300, 1e300, INFINITY, NAN };
	static const char *const columns[] = { "id", "brand", "made", "price", "state", "paid", "note", "rank", "name", "item", "" };
	static const char *const tables[] = { "brand", "item", "line", "sqlite_stat4", "missing" };
	sqlite3 *db = open_items();
	run_sql(db, "DELETE FROM item WHERE id > 1000; DELETE FROM line WHERE id > 1000");
	const unsigned expected = run_queries(db);
	for (int round = 0; round < 30; round++) {
		run_sql(db, "DELETE FROM sqlite_stat4; INSERT INTO sqlite_stat4 (tbl, neq, nlt, sample) VALUES (NULL, 'column 1', 'id', x''),"
			    " ('item', 'column 1', NULL, zeroblob(80)), ('item', 'column 1', 'id', NULL), ('item', 'column 1', 'id', zeroblob(9999))");
		for (int i = 0; i < 1000; i++) {
			double figures[14];
			for (size_t j = 0; j < COUNT_OF(figures); j++) {
				figures[j] = values[munit_rand_uint32() % COUNT_OF(values)];
			}
			store_summary(db, tables[munit_rand_uint32() % COUNT_OF(tables)], columns[munit_rand_uint32() % COUNT_OF(columns)], figures,
				      munit_rand_uint32() % COUNT_OF(figures));
		}
		run_sql(db, "ANALYZE sqlite_schema");
		assert(run_queries(db) == expected);
	}
	sqlite3_close(db);
}

TEST(failed_allocations_leave_usable_summaries)
{
	sqlite3 *db = open_items();
	run_sql(db, "DELETE FROM item WHERE id > 300; DELETE FROM line WHERE id > 300");
	const unsigned expected = run_queries(db);
	faults.random = *random;
	for (int round = 0; round < 1000; round++) {
		sqlite3_stmt *stmt = NULL;
		faults.allocations = 20;
		int result = sqlite3_prepare_v2(db, round % 5 == 4 ? "ANALYZE sqlite_schema" : any_queries[round % 5], -1, &stmt, NULL);
		if (result == SQLITE_OK) {
			sqlite3_bind_int(stmt, 1, round);
			result = sqlite3_step(stmt);
		}
		faults.allocations = 0;
		assert(result == SQLITE_ROW || result == SQLITE_DONE || result == SQLITE_NOMEM);
		sqlite3_finalize(stmt);
	}
	assert(faults.memory_errors > 100 && run_queries(db) == expected);
	assert(sqlite3_close(db) == SQLITE_OK);
}
