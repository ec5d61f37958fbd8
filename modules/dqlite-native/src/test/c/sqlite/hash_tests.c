/* GROUP BY, DISTINCT and IN by hash (hashed-groups.pl, hashed-lists.pl and hash-costs.pl in sqlite-edits) */

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "planner/hash_memory.h"
#include "support/tests.h"

#define ONE_OF(array) (array)[random_below(random, COUNT_OF(array))]

enum { AMPLE = 1 << 30 };

static sqlite3 *db;
static sqlite3_mem_methods system_memory;

static struct {
	int64_t allocated;
	int64_t most_allocated;
	int64_t until_failure; /* in allocations; 0 for none */
	int64_t room;          /* for all hash tables together */
	int64_t granted;
	int refusals;
} memory;

static int open_accumulators;
static int most_open_accumulators;
static int comparisons;

static bool may_allocate(int64_t bytes)
{
	if (memory.until_failure > 0 && --memory.until_failure == 0) {
		return false;
	}
	memory.allocated += bytes;
	memory.most_allocated = memory.allocated > memory.most_allocated ? memory.allocated : memory.most_allocated;
	return true;
}

static void *allocate(int size)
{
	return may_allocate(size) ? system_memory.xMalloc(size) : NULL;
}

static void *reallocate(void *block, int size)
{
	return may_allocate(size - system_memory.xSize(block)) ? system_memory.xRealloc(block, size) : NULL;
}

static void release(void *block)
{
	memory.allocated -= system_memory.xSize(block);
	system_memory.xFree(block);
}

static const int64_t *meter(void)
{
	return &memory.allocated;
}

static bool grant(int64_t granted, int64_t wanted)
{
	assert(wanted > granted);
	const bool fits = memory.granted + wanted - granted <= memory.room;
	memory.granted += fits ? wanted - granted : 0;
	memory.refusals += !fits;
	return fits;
}

static void take_back(int64_t granted)
{
	memory.granted -= granted;
	assert(memory.granted >= 0);
}

/* An aggregate whose answer depends on the order, the types and the subtypes of its values */
static void trace_step(sqlite3_context *context, int count, sqlite3_value **values)
{
	(void)count;
	uint64_t *trace = sqlite3_aggregate_context(context, sizeof *trace);
	if (trace == NULL) {
		sqlite3_result_error_nomem(context);
		return;
	}
	open_accumulators += *trace == 0;
	most_open_accumulators = open_accumulators > most_open_accumulators ? open_accumulators : most_open_accumulators;
	struct random mixer = { *trace + (uint64_t)sqlite3_value_type(values[0]) + 8 * sqlite3_value_subtype(values[0]) };
	mixer.state = random_word(&mixer) + (uint64_t)sqlite3_value_int64(values[0]);
	*trace = random_word(&mixer) | 1;
}

static void trace_final(sqlite3_context *context)
{
	const uint64_t *trace = sqlite3_aggregate_context(context, 0);
	open_accumulators -= trace != NULL;
	sqlite3_result_int64(context, trace != NULL ? (int64_t)(*trace >> 1) : 0);
}

/* Like the real one, it has an order of its own and the equality of bytes. */
static int backwards(void *unused, int first_size, const void *first, int second_size, const void *second)
{
	(void)unused;
	comparisons++;
	const int common = first_size < second_size ? first_size : second_size;
	const int order = common > 0 ? memcmp(second, first, (size_t)common) : 0;
	return order != 0 ? order : second_size - first_size;
}

static void run(const char *sql)
{
	if (sqlite3_exec(db, sql, NULL, NULL, NULL) != SQLITE_OK) {
		munit_errorf("%s: %s", sql, sqlite3_errmsg(db));
	}
}

static void use_hashes(bool uses)
{
	run(uses ? "SELECT dqlite_planner_edits('hashed_groups')" : "SELECT dqlite_planner_edits('')");
}

static void set_up(void)
{
	static const struct hash_memory for_hashes = { meter, grant, take_back };
	sqlite3_shutdown();
	if (system_memory.xMalloc == NULL) {
		sqlite3_config(SQLITE_CONFIG_GETMALLOC, &system_memory);
	}
	sqlite3_mem_methods counting = system_memory;
	counting.xMalloc = allocate;
	counting.xRealloc = reallocate;
	counting.xFree = release;
	assert(sqlite3_config(SQLITE_CONFIG_MALLOC, &counting) == SQLITE_OK);
	hash_tables_ask(&for_hashes);
	memset(&memory, 0, sizeof memory);
	memory.room = AMPLE;
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK);
	sqlite3_db_config(db, SQLITE_DBCONFIG_LOOKASIDE, NULL, 0, 0);
	sqlite3_create_collation(db, "dqlite_unicode", SQLITE_UTF8, NULL, backwards);
	sqlite3_create_function(db, "dqlite_trace", 1, SQLITE_UTF8 | SQLITE_SUBTYPE, NULL, NULL, trace_step, trace_final);
	sqlite3_create_function(db, "foreign_trace", 1, SQLITE_UTF8 | SQLITE_SUBTYPE, NULL, NULL, trace_step, trace_final);
}

static void tear_down(void)
{
	assert(sqlite3_close(db) == SQLITE_OK);
	sqlite3_shutdown();
	assert(memory.allocated == 0 && memory.granted == 0 && open_accumulators == 0);
	sqlite3_config(SQLITE_CONFIG_MALLOC, &system_memory);
}

struct answer {
	int status;
	int rows;
	uint64_t digest; /* of all types and bytes, in their order */
};

static void digest(struct answer *answer, const void *bytes, size_t size)
{
	for (size_t i = 0; bytes != NULL && i < size; i++) {
		answer->digest = (answer->digest ^ ((const uint8_t *)bytes)[i]) * 0x100000001b3;
	}
}

static struct answer fetch(sqlite3_stmt *stmt, int most_rows)
{
	struct answer answer = { 0 };
	while (answer.rows < most_rows && (answer.status = sqlite3_step(stmt)) == SQLITE_ROW) {
		answer.rows++;
		for (int i = 0; i < sqlite3_column_count(stmt); i++) {
			const int type = sqlite3_column_type(stmt, i);
			const double real = type == SQLITE_FLOAT ? sqlite3_column_double(stmt, i) : 0;
			const void *bytes = sqlite3_column_blob(stmt, i);
			digest(&answer, &type, sizeof type);
			digest(&answer, &real, sizeof real);
			digest(&answer, bytes, (size_t)sqlite3_column_bytes(stmt, i));
			answer.status = sqlite3_errcode(db) == SQLITE_NOMEM ? SQLITE_NOMEM : answer.status;
		}
		if (answer.status == SQLITE_NOMEM) {
			break;
		}
	}
	sqlite3_reset(stmt);
	assert(memory.granted == 0 && open_accumulators == 0);
	return answer;
}

static sqlite3_stmt *prepare(const char *sql)
{
	sqlite3_stmt *stmt;
	if (sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) != SQLITE_OK) {
		munit_errorf("%s: %s", sql, sqlite3_errmsg(db));
	}
	return stmt;
}

static struct answer ask(const char *sql)
{
	sqlite3_stmt *stmt = prepare(sql);
	const struct answer answer = fetch(stmt, AMPLE);
	sqlite3_finalize(stmt);
	return answer;
}

static struct answer ask_without_hashes(const char *sql)
{
	use_hashes(false);
	const struct answer answer = ask(sql);
	use_hashes(true);
	assert(answer.status == SQLITE_DONE);
	return answer;
}

static void expect(struct answer expected, struct answer actual, const char *sql)
{
	if (actual.status != expected.status || actual.rows != expected.rows || actual.digest != expected.digest) {
		munit_errorf("status %d and %d rows of %d with room for %lld bytes: %s", actual.status, actual.rows, expected.rows,
			     (long long)memory.room, sql);
	}
}

static void create_numbers(int rows)
{
	char *sql = sqlite3_mprintf("CREATE TABLE numbers (i INTEGER PRIMARY KEY);"
				    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %d) INSERT INTO numbers SELECT i FROM n",
				    rows);
	run(sql);
	sqlite3_free(sql);
}

static const char *const odd_values[] = {
	"NULL", "0", "0.0", "-0.0", "1", "1.0", "1.5", "'1'", "x'31'", "''", "x''", "zeroblob(2)", "x'0000'", "'a'", "'A'", "'a '", "'a' || char(0)",
	"9007199254740992", "9007199254740992.0", "9007199254740993", "9223372036854775807", "9223372036854775808.0", "-9223372036854775808",
	"-9223372036854775808.0", "4609434218613702656", "1e999", "-1e999", "'12345678'", "'123456789'", "'12345678a'", "printf('%.*c', 900, 'x')",
};

static void create_odd_tables(struct random *random, int rows)
{
	static const char *const indexes[] = { "t (a)", "t (a, b)", "t (b, x)", "t (c, a)", "t (a + b, r)", "t (b, a + b)", "u (a)", "t (b) WHERE a > 2" };
	run("CREATE TABLE t (id INTEGER PRIMARY KEY, a INT, b INT, c TEXT COLLATE dqlite_unicode, n COLLATE NOCASE, r REAL, x, v AS (a * 1.0));"
	    "CREATE TABLE u (k INTEGER PRIMARY KEY, a INT, y)");
	for (int i = 0; i < rows; i++) {
		char *sql = sqlite3_mprintf("INSERT INTO t VALUES (NULL, nullif(%d, 0), %d, %s, %s, %d / 10.0, %s)", random_below(random, 6),
					    random_below(random, 40), ONE_OF(odd_values), ONE_OF(odd_values), random_below(random, 30), ONE_OF(odd_values));
		run(sql);
		sqlite3_free(sql);
	}
	run("INSERT INTO u SELECT id, a + 2, x FROM t LIMIT 7");
	for (size_t i = 0; i < COUNT_OF(indexes); i++) {
		char sql[80];
		snprintf(sql, sizeof sql, "CREATE INDEX i%zu ON %s", i, indexes[i]);
		run(one_in(random, 4) ? sql : "");
	}
}

static const char *random_value(struct random *random)
{
	static const char *const values[] = {
		"t.a", "t.b", "t.a", "t.b", "c", "n", "r", "x", "x", "v", "id", "t.a + b", "b % 3", "c COLLATE RTRIM", "n COLLATE BINARY", "json_array(t.a)",
		"iif(b % 2, t.a, v)", "zeroblob(t.a)", "7 + 0", "coalesce(x, r)", "(SELECT max(y) FROM u AS w WHERE w.a = t.a)", "b IN (SELECT k FROM u)",
		"x IN (SELECT x FROM t AS w WHERE w.id % 4 = 0)", "n NOT IN (SELECT c FROM t AS w WHERE w.id < 40 AND c NOTNULL)",
		"(c, t.a) IN (SELECT x, v FROM t AS w WHERE w.id < 50)", "iif(x IN (0, 1.0, 'a', x'31', 9007199254740993), 3, 4)",
		"(SELECT count(DISTINCT y) FROM u AS w WHERE w.k < t.b GROUP BY w.a % 2)",
	};
	return ONE_OF(values);
}

static void append_aggregate(struct random *random, sqlite3_str *sql)
{
	static const char *const functions[] = { "count", "total", "avg", "min", "max", "group_concat", "dqlite_trace", "dqlite_trace" };
	if (one_in(random, 6)) {
		sqlite3_str_appendall(sql, one_in(random, 2) ? "count(*)" : "json_group_array(json_array(r))");
	} else {
		sqlite3_str_appendf(sql, "%s(%s%s%s)", one_in(random, 40) ? "foreign_trace" : ONE_OF(functions), one_in(random, 4) ? "DISTINCT " : "",
				    random_value(random), one_in(random, 30) ? " ORDER BY r DESC" : "");
	}
	if (one_in(random, 5)) {
		sqlite3_str_appendf(sql, " FILTER (WHERE %s > 2)", random_value(random));
	}
}

/* Its first column is named "one". */
static void append_select(struct random *random, sqlite3_str *sql)
{
	static const char *const sources[] = {
		"t", "t", "t", "t WHERE b > 9", "t WHERE a = 3", "t WHERE a > 4 OR b < 5", "t WHERE b < 0", "t JOIN u ON u.a = t.a",
		"t WHERE +x IN (SELECT y FROM u)", "u LEFT JOIN t ON t.a = u.a", "t RIGHT JOIN u ON t.a = u.a", "u FULL JOIN t ON t.b = u.k", "(SELECT * FROM t LIMIT 999) AS t",
		"u LEFT JOIN (SELECT id, a, b, c, n, r, 5 AS x, v FROM t) AS t ON t.a = u.a",
		"(SELECT id, a, b, c, n, r, json_array(a) AS x, v FROM t UNION ALL SELECT * FROM t LIMIT 999) AS t",
		"(SELECT t.id, a, b, c, n, r, e.value AS x, v FROM t, json_each('[[1], 2.0]') AS e) AS t",
	};
	static const char *const orders[] = { "", " DESC", " NULLS LAST", " DESC NULLS FIRST" };
	const char *first = random_value(random);
	const char *second = one_in(random, 2) ? random_value(random) : NULL;
	const bool groups = !one_in(random, 4);
	sqlite3_str_appendf(sql, "SELECT %s%s AS one", !groups || one_in(random, 10) ? "DISTINCT " : "", first);
	for (uint32_t i = random_below(random, 3); i > 0; i--) {
		sqlite3_str_appendf(sql, ", %s", random_value(random));
	}
	for (uint32_t i = groups || one_in(random, 3) ? random_below(random, 4) : 0; i > 0; i--) {
		sqlite3_str_appendall(sql, ", ");
		append_aggregate(random, sql);
	}
	sqlite3_str_appendf(sql, " FROM %s", ONE_OF(sources));
	if (groups) {
		sqlite3_str_appendf(sql, " GROUP BY %s%s%s", one_in(random, 2) ? "1" : first, second != NULL ? ", " : "", second != NULL ? second : "");
	}
	if (groups && one_in(random, 5)) {
		sqlite3_str_appendall(sql, " HAVING ");
		append_aggregate(random, sql);
		sqlite3_str_appendall(sql, " > 2");
	}
	if (one_in(random, 3)) {
		sqlite3_str_appendf(sql, " ORDER BY 1%s", ONE_OF(orders));
	}
	sqlite3_str_appendall(sql, one_in(random, 6) ? " LIMIT 3 OFFSET 1" : "");
}

static char *random_query(struct random *random)
{
	static const char *const frames[][2] = {
		{ "", "" },
		{ "", "" },
		{ "", "" },
		{ "SELECT count(DISTINCT one), dqlite_trace(one) FROM (", ") GROUP BY typeof(one)" },
		{ "SELECT * FROM (", ") CROSS JOIN u LIMIT 40" },
		{ "SELECT (SELECT group_concat(one) FROM (", ") WHERE one IS NOT outer_row.a) FROM u AS outer_row" },
		{ "SELECT k FROM u AS outer_row WHERE EXISTS (SELECT 1 FROM (", ") WHERE one > outer_row.k)" },
		{ "WITH twice AS NOT MATERIALIZED (", ") SELECT one FROM twice UNION ALL SELECT DISTINCT one FROM twice" },
	};
	const char *const *frame = ONE_OF(frames);
	sqlite3_str *sql = sqlite3_str_new(NULL);
	sqlite3_str_appendf(sql, " %s", frame[0]);
	append_select(random, sql);
	sqlite3_str_appendall(sql, frame[1]);
	return sqlite3_str_finish(sql);
}

static int64_t random_room(struct random *random)
{
	return random_below(random, 2048u << random_below(random, 6));
}

TEST(hashes_change_no_answer)
{
	enum { QUERIES = 250 };
	set_up();
	create_odd_tables(random, 120);
	for (int i = 0; i < QUERIES; i++) {
		char *sql = random_query(random);
		const struct answer expected = ask_without_hashes(sql);
		sqlite3_stmt *stmt = prepare(sql);
		for (int round = 0; round < 3; round++) {
			memory.room = round == 0 ? AMPLE : random_room(random);
			fetch(stmt, (int)random_below(random, 3));
			expect(expected, fetch(stmt, AMPLE), sql);
		}
		sqlite3_finalize(stmt);
		sqlite3_free(sql);
	}
	assert(memory.refusals > QUERIES / 2);
	tear_down();
}

TEST(only_the_first_row_of_a_group_is_sorted)
{
	static const char *const queries[] = {
		"SELECT k, count(*), sum(i), max(i), group_concat(i) FROM t GROUP BY k", "SELECT DISTINCT k FROM t", "SELECT DISTINCT k FROM t ORDER BY k",
		"SELECT count(DISTINCT k) FROM t", "SELECT count(DISTINCT k) FROM t GROUP BY i % 3",
	};
	set_up();
	create_numbers(5000);
	run("CREATE TABLE t (i, k TEXT COLLATE dqlite_unicode); INSERT INTO t SELECT i, i % 10 FROM numbers");
	for (size_t i = 0; i < COUNT_OF(queries); i++) {
		comparisons = 0;
		const struct answer expected = ask_without_hashes(queries[i]);
		assert(comparisons > 5000);
		comparisons = 0;
		expect(expected, ask(queries[i]), queries[i]);
		assert(comparisons < 50);
	}
	tear_down();
}

TEST(in_searches_a_hash_once_that_pays)
{
	static const char *const queries[] = {
		"SELECT sum(i) FROM t WHERE k IN ('1', '3', '5', '77')",
		"SELECT sum(k NOT IN (SELECT nullif(k, '') FROM t WHERE i < 6)) FROM t",
	};
	set_up();
	create_numbers(5000);
	run("CREATE TABLE t (i, k TEXT COLLATE dqlite_unicode); INSERT INTO t SELECT i, i % 10 FROM numbers");
	for (size_t i = 0; i < COUNT_OF(queries); i++) {
		comparisons = 0;
		const struct answer expected = ask_without_hashes(queries[i]);
		assert(comparisons > 5000);
		comparisons = 0;
		expect(expected, ask(queries[i]), queries[i]);
		assert(comparisons < 150);
	}
	memory.room = 0;
	ask("SELECT sum(i) FROM numbers WHERE i < 100 AND +i IN (SELECT -i FROM numbers UNION ALL SELECT i FROM t)");
	assert(memory.refusals == 0);
	ask("SELECT sum(i) FROM numbers WHERE i < 100 AND +i IN (SELECT i FROM t WHERE i < 100)");
	assert(memory.refusals == 1);
	tear_down();
}

static bool scans_an_index(const char *query)
{
	char *sql = sqlite3_mprintf("EXPLAIN QUERY PLAN %s", query);
	sqlite3_stmt *plan = prepare(sql);
	bool scans = false;
	while (sqlite3_step(plan) == SQLITE_ROW) {
		scans |= sqlite3_strglob("SCAN t USING *INDEX*", (const char *)sqlite3_column_text(plan, 3)) == 0;
	}
	sqlite3_finalize(plan);
	sqlite3_free(sql);
	return scans;
}

TEST(few_groups_need_no_ordered_scan)
{
	set_up();
	create_numbers(5000);
	run("CREATE TABLE t (few, many, folded COLLATE NOCASE, v); INSERT INTO t SELECT i % 50, i / 8, i % 50 || '', i FROM numbers;"
	    "CREATE INDEX by_few ON t (few); CREATE INDEX by_many ON t (many); CREATE INDEX by_folded ON t (folded)");
	assert(scans_an_index("SELECT few, sum(v) FROM t GROUP BY few"));
	run("ANALYZE");
	assert(!scans_an_index("SELECT few, sum(v) FROM t GROUP BY few ORDER BY few"));
	assert(!scans_an_index("SELECT few, sum(v) FROM t GROUP BY few ORDER BY 2 LIMIT 3"));

	assert(scans_an_index("SELECT few, count(*) FROM t GROUP BY few"));
	assert(scans_an_index("SELECT few, sum(v) FROM t GROUP BY few ORDER BY few LIMIT 3"));
	assert(scans_an_index("SELECT * FROM (SELECT few, sum(v) FROM t GROUP BY few) LIMIT 3"));
	assert(scans_an_index("SELECT few, group_concat(v) FROM t GROUP BY few"));
	assert(scans_an_index("SELECT many, sum(v) FROM t GROUP BY many"));
	assert(scans_an_index("SELECT folded, sum(v) FROM t GROUP BY folded"));
	use_hashes(false);
	assert(scans_an_index("SELECT few, sum(v) FROM t GROUP BY few"));
	tear_down();
}

TEST(foreign_aggregates_have_one_accumulator_at_a_time)
{
	set_up();
	create_numbers(100);
	ask("SELECT foreign_trace(i) FROM numbers GROUP BY i % 10");
	assert(most_open_accumulators == 1);
	ask("SELECT dqlite_trace(i) FROM numbers GROUP BY i % 10");
	assert(most_open_accumulators == 10);
	most_open_accumulators = 0;
	tear_down();
}

TEST(unique_keys_stop_filling_the_table)
{
	set_up();
	create_numbers(20000);
	assert(ask("SELECT dqlite_trace(i) FROM numbers GROUP BY -i").rows == 20000);
	assert(most_open_accumulators <= 16384 + 1);
	most_open_accumulators = 0;
	tear_down();
}

TEST(hashes_stay_within_their_room)
{
	enum { ROOM = 256 * 1024 };
	static const char *const queries[] = {
		"SELECT length(group_concat(printf('%.*c', 400, 'x') || i)) FROM numbers GROUP BY i % 50",
		"SELECT length(json_group_array(printf('%.*c', 400, 'x'))) FROM numbers GROUP BY i % 50",
		"SELECT length(max(printf('%.*c', i, 'x'))) FROM numbers GROUP BY i % 500",
		"SELECT count(DISTINCT printf('%.*c', 400, 'x') || i) FROM numbers GROUP BY i % 50",
		"SELECT count(DISTINCT i), count(DISTINCT -i) FROM numbers GROUP BY i % 50",
		"SELECT count(DISTINCT i), count(DISTINCT i || ''), count(DISTINCT -i) FROM numbers",
		"SELECT sum(i), count(*) FROM numbers GROUP BY i / 2",
		"SELECT sum(i) FROM numbers WHERE +i IN (SELECT i + 7 FROM numbers)",
	};
	set_up();
	create_numbers(10000);
	memory.room = ROOM;
	for (size_t i = 0; i < COUNT_OF(queries); i++) {
		memory.most_allocated = memory.refusals = 0;
		const struct answer expected = ask_without_hashes(queries[i]);
		const int64_t without_hashes = memory.most_allocated;
		expect(expected, ask(queries[i]), queries[i]);
		assert(memory.refusals > 0 && memory.most_allocated < without_hashes + ROOM + ROOM / 8);
	}
	tear_down();
}

TEST(subqueries_and_triggers_begin_each_run_with_an_empty_table)
{
	static const char query[] = "SELECT (SELECT group_concat(total) FROM (SELECT sum(DISTINCT i % 7) AS total FROM numbers WHERE i < o.i GROUP BY i % 9)),"
				    " (SELECT sum(i) FROM (SELECT i FROM numbers UNION ALL SELECT 1 LIMIT 99) WHERE i IN (o.i, o.i + 1, o.i + 2)),"
				    " (SELECT count(DISTINCT i / 2) FROM numbers WHERE i > o.i) FROM numbers AS o";
	set_up();
	create_numbers(60);
	run("CREATE TABLE log (k, trace); CREATE TRIGGER logs AFTER UPDATE ON numbers BEGIN"
	    " INSERT INTO log SELECT i % 9, dqlite_trace(DISTINCT i / 20) FROM numbers WHERE i <= new.i GROUP BY 1;"
	    " SELECT raise(IGNORE) FROM numbers GROUP BY i % 2 HAVING dqlite_trace(i); END");
	const struct answer expected = ask_without_hashes(query);
	ask_without_hashes("UPDATE numbers SET i = i");
	const struct answer log = ask("SELECT * FROM log");
	for (int round = 0; round < 10; round++) {
		memory.room = round == 0 ? AMPLE : random_room(random);
		expect(expected, ask(query), query);
		run("DELETE FROM log; UPDATE numbers SET i = i");
		expect(log, ask("SELECT * FROM log"), "the trigger");
	}
	tear_down();
}

TEST(step_may_free_more_than_its_table_has)
{
	static const char query[] = "SELECT (SELECT sum(size) FROM (SELECT max(length(printf('%.*c', iif(o.i = 1, 100000, 1 + n.i), 'x'))) AS size"
				    " FROM numbers AS n GROUP BY n.i % 30)) FROM numbers AS o WHERE i < 3";
	set_up();
	create_numbers(60);
	expect(ask_without_hashes(query), ask(query), query);
	tear_down();
}

static int interrupts(void *steps)
{
	return --*(int *)steps <= 0;
}

/* fetch and tear_down check what is left. */
TEST(errors_and_interrupts_finalize_each_accumulator)
{
	set_up();
	create_odd_tables(random, 60);
	assert(ask("SELECT dqlite_trace(a), group_concat(c), max(json(iif(id = 50, '{', 1))) FROM t NOT INDEXED GROUP BY b").status == SQLITE_ERROR);
	assert(ask("SELECT dqlite_trace(a), sum(9223372036854775807) FROM t NOT INDEXED GROUP BY b").status == SQLITE_ERROR);
	int interrupted = 0;
	for (int i = 0; i < 200; i++) {
		char *sql = random_query(random);
		sqlite3_stmt *stmt = prepare(sql);
		int steps = (int)random_below(random, 1500);
		memory.room = random_room(random);
		sqlite3_progress_handler(db, 1, interrupts, &steps);
		interrupted += fetch(stmt, AMPLE).status == SQLITE_INTERRUPT;
		sqlite3_progress_handler(db, 0, NULL, NULL);
		sqlite3_finalize(stmt);
		sqlite3_free(sql);
	}
	assert(interrupted > 40);
	tear_down();
}

TEST(each_allocation_for_a_hash_may_fail)
{
	static const char *const queries[] = {
		"SELECT c, dqlite_trace(a), count(DISTINCT x), total(r) FROM t GROUP BY b % 20, zeroblob(a > 2)",
		"SELECT b, c, max(r) FILTER (WHERE a > 1), dqlite_trace(DISTINCT zeroblob(a)) FROM t GROUP BY b",
		"SELECT DISTINCT x, zeroblob(a) FROM t",
		"SELECT zeroblob(a) IN (SELECT zeroblob(b * b * b % 3001) FROM t) FROM t",
	};
	set_up();
	create_odd_tables(random, 50);
	for (size_t i = 0; i < 2 * COUNT_OF(queries); i++) {
		const char *sql = queries[i / 2];
		const struct answer expected = ask_without_hashes(sql);
		memory.room = i % 2 == 0 ? AMPLE : 6000;
		bool has_failed = true;
		for (int failing = 1; has_failed; failing++) {
			sqlite3_stmt *stmt;
			memory.until_failure = failing;
			struct answer answer = { .status = sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) };
			answer = answer.status == SQLITE_OK ? fetch(stmt, AMPLE) : answer;
			sqlite3_finalize(stmt);
			has_failed = memory.until_failure == 0;
			memory.until_failure = 0;
			if (!has_failed || answer.status != SQLITE_NOMEM) {
				expect(expected, answer, sql);
			}
		}
	}
	tear_down();
}
