/* Several open transactions in one database. */

#include <stdio.h>
#include <string.h>

#include "clients.h"
#include "random_sql.h"
#include "support/tests.h"

enum { SCHEMAS = 25, STATEMENTS = 600, WRITERS = 4 };

static struct database database;
static struct client clients[WRITERS];
static struct client *const first = &clients[0];
static struct client *const second = &clients[1];
static struct client reader;

static void open_all(const char *schema)
{
	database_create(&database);
	client_open(&reader, &database, false);
	assert(sqlite3_exec(reader.db, schema, NULL, NULL, NULL) == SQLITE_OK);
	for (int i = 0; i < WRITERS; i++) {
		client_open(&clients[i], &database, true);
	}
}

static void close_all(void)
{
	for (int i = 0; i < WRITERS; i++) {
		client_close(&clients[i]);
	}
	client_check(&reader);
	client_close(&reader);
	database_delete(&database);
}

static void begin_with(struct client *client, const char *sql)
{
	client_require(client, "BEGIN");
	client_require(client, sql);
}

/* A refused statement leaves no trace, also in temporary tables. */
static bool run_or_wait(struct client *client, const char *sql)
{
	static const char state[] = "SELECT changes(), total_changes(), last_insert_rowid(), count(*) FROM own UNION ALL"
				    " SELECT count(*), total(id), total(n), total(up) FROM (SELECT * FROM t0 UNION ALL SELECT * FROM t1"
				    " UNION ALL SELECT * FROM t2 UNION ALL SELECT * FROM t3)";
	char before[256];
	snprintf(before, sizeof before, "%.255s", client_require(client, state));
	const bool waits = client_run(client, sql) == ROWS_MUST_WAIT;
	assert(!waits || client->writer.wait.kind == WAITS_FOR_KEY);
	if (waits) {
		client_give_up(client);
	}
	assert(!waits || strcmp(client_require(client, state), before) == 0);
	return waits;
}

TEST(open_writers_keep_all_constraints)
{
	char sql[SQL_SIZE];
	unsigned waits = 0;
	for (int schema = 0; schema < SCHEMAS; schema++) {
		random_schema(random, sql);
		open_all(sql);
		for (int i = 0; i < WRITERS; i++) {
			random_temporary_trigger(random, sql);
			assert(sqlite3_exec(clients[i].db, sql, NULL, NULL, NULL) == SQLITE_OK);
		}
		for (int i = 0; i < STATEMENTS; i++) {
			struct client *client = &clients[random_below(random, WRITERS)];
			random_statement(random, !sqlite3_get_autocommit(client->db), sql);
			waits += run_or_wait(client, sql);
			if (sqlite3_get_autocommit(client->db)) {
				client_check(&reader);
			}
		}
		close_all();
	}
	assert(waits > SCHEMAS * STATEMENTS / 50 && waits < SCHEMAS * STATEMENTS / 3);
}

TEST(writers_wait_only_for_the_keys_of_others)
{
	static const struct {
		const char *held;
		const char *next;
		bool waits;
	} cases[] = {
		{ "UPDATE p SET n = 1 WHERE id = 1", "UPDATE p SET n = 2 WHERE id = 2", false },
		{ "UPDATE p SET n = 1 WHERE id = 1", "UPDATE p SET n = 2 WHERE id = 1", true },
		{ "UPDATE p SET n = 1 WHERE id = 1", "INSERT INTO c VALUES (9, 1)", false },
		{ "UPDATE p SET n = 1 WHERE id = 1", "INSERT INTO p VALUES (9, 'A', 0) ON CONFLICT DO NOTHING", true },
		{ "INSERT INTO p (code) VALUES ('x')", "INSERT INTO p (code) VALUES ('y')", false },
		{ "INSERT INTO p (code) VALUES ('x')", "INSERT INTO p (code) VALUES ('X')", true },
		{ "INSERT INTO p (code) VALUES (NULL)", "INSERT INTO p (code) VALUES (NULL)", false },
		{ "INSERT INTO v VALUES (1)", "INSERT INTO v VALUES (1.0)", true },
		{ "INSERT INTO v VALUES (1.25)", "INSERT INTO v VALUES (1.5)", false },
		{ "INSERT INTO v VALUES (zeroblob(2))", "INSERT INTO v VALUES (x'0000')", true },
		{ "INSERT INTO c VALUES (9, 2)", "DELETE FROM p WHERE id = 2", true },
		{ "INSERT INTO c VALUES (9, 2)", "UPDATE p SET id = id, code = 'B' WHERE id = 2", false },
		{ "INSERT INTO c VALUES (9, 2)", "UPDATE p SET code = 'z' WHERE id = 2", true },
		{ "INSERT INTO c VALUES (9, 2)", "REPLACE INTO p VALUES (2, 'b', 0)", true },
		{ "INSERT INTO c VALUES (9, 2)", "INSERT INTO c VALUES (10, 2)", false },
		{ "DELETE FROM p WHERE id = 2", "INSERT INTO c VALUES (9, 2)", true },
		{ "UPDATE c SET p = '1'", "UPDATE p SET code = 'z' WHERE id = 1", false },
		{ "UPDATE c SET p = 1", "DELETE FROM p WHERE id = 1", true },
		{ "UPDATE c SET p = 2", "UPDATE p SET code = 'z' WHERE id = 2", true },
		{ "DELETE FROM c", "DELETE FROM p WHERE id = 1", true },
		{ "DELETE FROM c", "DELETE FROM p WHERE id = 2", false },
		{ "INSERT INTO d VALUES (7)", "INSERT INTO p VALUES (7, 'z', 0)", true },
		{ "INSERT INTO p VALUES (1, 'z', 0) ON CONFLICT DO UPDATE SET n = 1 WHERE 0", "DELETE FROM p WHERE code = 'a'", true },
	};
	open_all("CREATE TABLE p (id INTEGER PRIMARY KEY, code TEXT UNIQUE COLLATE NOCASE, n); CREATE TABLE c (id PRIMARY KEY, p INT REFERENCES p) WITHOUT ROWID;"
		 "CREATE INDEX c_p ON c (p); CREATE TABLE d (p REFERENCES p DEFERRABLE INITIALLY DEFERRED); CREATE TABLE v (v UNIQUE);"
		 "INSERT INTO p VALUES (1, 'a', 0), (2, 'b', 0); INSERT INTO c VALUES (1, 1)");
	for (size_t i = 0; i < COUNT_OF(cases); i++) {
		begin_with(first, "SAVEPOINT before");
		client_require(first, cases[i].held);
		client_require(second, "BEGIN");
		munit_logf(MUNIT_LOG_INFO, "%s; %s", cases[i].held, cases[i].next);
		assert(client_run(second, cases[i].next) == (cases[i].waits ? ROWS_MUST_WAIT : SQLITE_OK));
		client_require(first, "ROLLBACK TO before");
		assert(!cases[i].waits || client_run(second, cases[i].next) != ROWS_MUST_WAIT);
		client_require(first, "ROLLBACK");
		client_require(second, "ROLLBACK");
	}
	close_all();
}

#define LOCK(strength) "SELECT dqlite_lock_row('" strength "', 'WAIT', 'p', rowid) FROM p"

TEST(explicit_locks_have_the_conflicts_of_postgresql)
{
	enum { FOR_KEY, SHARE, NO_KEY_UPDATE, UPDATE };
	static const bool conflicts[4][4] = { { 0, 0, 0, 1 }, { 0, 0, 1, 1 }, { 0, 1, 1, 1 }, { 1, 1, 1, 1 } };
	static const struct {
		const char *sql;
		int strength;
	} takers[] = {
		{ LOCK("KEY SHARE"), FOR_KEY },
		{ "INSERT INTO by_id VALUES (1)", FOR_KEY },
		{ "INSERT INTO by_code VALUES ('a')", FOR_KEY },
		{ LOCK("SHARE"), SHARE },
		{ LOCK("NO KEY UPDATE"), NO_KEY_UPDATE },
		{ "UPDATE p SET code = code, n = 1", NO_KEY_UPDATE },
		{ LOCK("UPDATE"), UPDATE },
		{ "UPDATE p SET other = 'z'", UPDATE },
	};
	open_all("CREATE TABLE p (id INTEGER PRIMARY KEY, code UNIQUE, other UNIQUE, n); CREATE TABLE by_id (p REFERENCES p);"
		 "CREATE TABLE by_code (p REFERENCES p (code)); INSERT INTO p VALUES (1, 'a', 'b', 0)");
	for (size_t held = 0; held < COUNT_OF(takers); held++) {
		for (size_t next = 0; next < COUNT_OF(takers); next++) {
			munit_logf(MUNIT_LOG_INFO, "%s; %s", takers[held].sql, takers[next].sql);
			begin_with(first, "INSERT INTO by_id VALUES (NULL)");
			client_require(first, "SAVEPOINT before");
			client_require(first, takers[held].sql);
			client_require(second, "BEGIN");
			const bool waits = conflicts[takers[held].strength][takers[next].strength];
			assert(client_run(second, takers[next].sql) == (waits ? ROWS_MUST_WAIT : SQLITE_OK));
			client_require(first, "ROLLBACK TO before");
			client_require(second, takers[next].sql);
			client_require(first, "ROLLBACK");
			client_require(second, "ROLLBACK");
		}
	}
	close_all();
}

TEST(key_is_gone_although_another_row_puts_it_back)
{
	static const char *const schemas[] = {
		"CREATE TABLE floor (no INTEGER PRIMARY KEY, name);",
		"CREATE TABLE floor (no INT PRIMARY KEY, name);",
		"CREATE TABLE floor (no INT PRIMARY KEY, name) WITHOUT ROWID;",
	};
	for (size_t i = 0; i < 2 * COUNT_OF(schemas); i++) {
		char sql[SQL_SIZE];
		snprintf(sql, sizeof sql, "%s CREATE TABLE office (no REFERENCES floor ON UPDATE CASCADE); INSERT INTO floor VALUES (1, 'Sales'), (2, 'Lab')", schemas[i / 2]);
		open_all(sql);
		begin_with(first, "INSERT INTO office VALUES (1)");
		client_require(second, i % 2 == 0 ? "BEGIN" : "SELECT 1");
		client_require(second, "UPDATE floor SET no = no");
		assert(client_run(second, "UPDATE floor SET no = no - 1") == ROWS_MUST_WAIT);
		client_require(first, "COMMIT");
		client_require(second, "UPDATE floor SET no = no - 1");
		assert(strcmp(client_require(second, "SELECT name FROM office JOIN floor USING (no)"), "Sales\n") == 0);
		close_all();
	}
}

TEST(waiting_statement_keeps_the_rows_that_it_has_got)
{
	static const struct {
		const char *held;
		const char *waiting;
		const char *next;
		bool waits;
	} cases[] = {
		{ "UPDATE p SET n = 1 WHERE id = 2", "UPDATE p SET n = 2", "UPDATE p SET n = 3 WHERE id = 1", true },
		{ "UPDATE p SET n = 1 WHERE id = 2", "UPDATE p SET n = 2", "UPDATE p SET n = 3 WHERE id = 3", false },
		{ "UPDATE p SET n = 1 WHERE id = 2", "UPDATE p SET id = id, n = 2", "INSERT INTO c VALUES (1)", false },
		{ "UPDATE p SET n = 1 WHERE id = 2", "DELETE FROM p", "INSERT INTO c VALUES (1)", true },
		{ "UPDATE p SET n = 1 WHERE id = 2", LOCK("SHARE") " NOT INDEXED", "UPDATE p SET n = 3 WHERE id = 1", true },
		{ "UPDATE p SET n = 1 WHERE id = 2", LOCK("SHARE") " NOT INDEXED", LOCK("SHARE") " WHERE id = 1", false },
		{ "UPDATE w SET n = 1 WHERE id = 2", "UPDATE w SET n = 2", "UPDATE w SET n = 3 WHERE id = 1", true },
		{ LOCK("UPDATE") " WHERE id = 1", "UPDATE p SET n = 7 WHERE id = 1", "UPDATE w SET n = 3", false },
		{ "UPDATE p SET n = 1 WHERE id = 2", "UPDATE p SET n = 7", "UPDATE w SET n = 3", false },
		{ "UPDATE p SET n = 1 WHERE id = 2", "UPDATE p SET n = 7", "UPDATE p SET n = 3 WHERE id = 3", false },
		{ "INSERT INTO p VALUES (9, 'z', 0)", "INSERT INTO p (code) VALUES ('y'), ('z')", "INSERT INTO p (code) VALUES ('x')", false },
		{ "INSERT INTO c VALUES (2)", "DELETE FROM p", "UPDATE p SET n = 3 WHERE id = 1", true },
		{ "INSERT INTO c VALUES (2)", "DELETE FROM p", "UPDATE p SET code = code WHERE id > 1", false },
		{ LOCK("SHARE") " WHERE id = 2", "UPDATE p SET code = code", "INSERT INTO p VALUES (9, 'b', 0) ON CONFLICT DO NOTHING", false },
	};
	for (size_t i = 0; i < 2 * COUNT_OF(cases); i++) {
		munit_logf(MUNIT_LOG_INFO, "%s; %s; %s", cases[i / 2].held, cases[i / 2].waiting, cases[i / 2].next);
		open_all("CREATE TABLE p (id INTEGER PRIMARY KEY, code UNIQUE, n); CREATE TABLE c (p REFERENCES p ON DELETE CASCADE);"
			 "CREATE TABLE w (id PRIMARY KEY, n) WITHOUT ROWID; INSERT INTO p VALUES (1, 'a', 0), (2, 'b', 0), (3, 'c', 0); INSERT INTO w SELECT id, n FROM p;"
			 "CREATE TRIGGER counts BEFORE UPDATE ON p WHEN new.n = 7 BEGIN UPDATE w SET n = n + 1 WHERE id = 1;"
			 " SELECT dqlite_lock_row('UPDATE', 'WAIT', 'p', 3); END");
		struct client *third = &clients[2];
		const bool is_alone = i % 2 == 0;
		begin_with(first, cases[i / 2].held);
		if (!is_alone) {
			begin_with(second, "INSERT INTO c VALUES (NULL)");
		}
		/* A further attempt loses nothing. */
		assert(client_run(second, cases[i / 2].waiting) == ROWS_MUST_WAIT && client_run(second, cases[i / 2].waiting) == ROWS_MUST_WAIT);
		assert(client_run(third, cases[i / 2].next) == (cases[i / 2].waits ? ROWS_MUST_WAIT : SQLITE_OK));
		client_give_up(third);
		client_give_up(second);
		assert(!cases[i / 2].waits || client_run(third, cases[i / 2].next) == SQLITE_OK);
		close_all();
	}
}

/* It has no log of changes, and no room for all its keys. */
TEST(large_statement_outside_a_transaction_waits_for_new_children)
{
	open_all("CREATE TABLE p (id INTEGER PRIMARY KEY); CREATE TABLE c (p REFERENCES p);"
		 "WITH RECURSIVE i (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM i WHERE i < 20000) INSERT INTO p SELECT i FROM i");
	database.budget.limit = 1;
	begin_with(first, "INSERT INTO c VALUES (20000)");
	client_require(second, "UPDATE p SET id = id");
	assert(client_run(second, "DELETE FROM p") == ROWS_MUST_WAIT && second->writer.wait.kind == WAITS_FOR_KEY);
	assert(second->writer.parked_size < 1 << 20);
	close_all();
}

/* SQLite has no journal for this statement, so it does not take back what that has counted. */
TEST(undone_statement_leaves_no_deferred_violation)
{
	open_all("CREATE TABLE p (id INTEGER PRIMARY KEY); CREATE TABLE c (p REFERENCES p DEFERRABLE INITIALLY DEFERRED)");
	begin_with(first, "INSERT INTO p VALUES (2)");
	begin_with(second, "INSERT INTO c VALUES (NULL)");
	assert(client_run(second, "INSERT INTO c VALUES (1), (2)") == ROWS_MUST_WAIT);
	client_give_up(second);
	client_require(second, "COMMIT");
	close_all();
}

TEST(writer_keeps_each_of_many_keys)
{
	char sql[SQL_SIZE];
	open_all("CREATE TABLE t (x UNIQUE)");
	begin_with(first, "WITH RECURSIVE i (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM i WHERE i < 300) INSERT INTO t SELECT i FROM i");
	for (int x = 1; x <= 301; x++) {
		snprintf(sql, sizeof sql, "INSERT INTO t VALUES (%d)", x);
		assert(client_run(second, sql) == (x <= 300 ? ROWS_MUST_WAIT : SQLITE_OK));
	}
	close_all();
}

/* SQLite forgets the later savepoints only if its own rollback succeeds. */
TEST(log_outlasts_a_rollback_to_a_savepoint_that_has_failed)
{
	struct row_log log = { 0 };
	const struct row_change change = { .action = KEY_LOCK, .key = 1 };
	assert(row_log_begin_statement(&log, 1) && row_log_add(&log, &change, NULL, 0) && row_log_begin_statement(&log, 2));
	row_log_roll_back_to(&log, 0);
	assert(row_log_begin_statement(&log, 2));
	row_log_roll_back_to(&log, 1);
	assert(log.length == 0);
	row_log_clear(&log);
}

/* Only a mistake in the queue of a node could let that happen. */
TEST(changes_are_not_put_back_under_another_schema)
{
	open_all("CREATE TABLE t (x)");
	begin_with(first, "INSERT INTO t VALUES (1)");
	client_require(&reader, "CREATE UNIQUE INDEX i ON t (x)");
	row_writer_unpark(&first->writer);
	assert(row_writer_put_back(&first->writer) == SQLITE_SCHEMA);
	close_all();
}

TEST(writers_get_ids_of_their_own_and_events_in_the_order_of_commits)
{
	open_all("CREATE TABLE a (id INTEGER PRIMARY KEY AUTOINCREMENT); CREATE TABLE b (id INTEGER PRIMARY KEY AUTOINCREMENT); CREATE TABLE event (payload)");
	begin_with(first, "INSERT INTO a DEFAULT VALUES");
	client_require(first, "INSERT INTO event VALUES ('first')");
	begin_with(second, "INSERT INTO b DEFAULT VALUES");
	assert(strcmp(client_require(second, "INSERT INTO a DEFAULT VALUES RETURNING id"), "2\n") == 0);
	client_require(second, "INSERT INTO event VALUES ('second')");
	client_require(second, "COMMIT");
	assert(strcmp(client_require(first, "SELECT dqlite_last_id('A'), dqlite_last_id('b')"), "1|NULL\n") == 0);
	client_require(first, "COMMIT");
	assert(strcmp(client_require(&reader, "SELECT * FROM sqlite_sequence ORDER BY 1"), "a|2\nb|1\n") == 0);
	assert(strcmp(client_require(&reader, "SELECT payload FROM event ORDER BY rowid"), "second\nfirst\n") == 0);
	close_all();
}

static int compare_lengths(void *unused, int first_length, const void *first_text, int second_length, const void *second_text)
{
	(void)unused;
	(void)first_text;
	(void)second_text;
	return first_length - second_length;
}

TEST(writers_wait_for_all_if_their_write_is_not_logged)
{
	static const char *const writes[] = {
		"CREATE TABLE u (x)",
		"CREATE INDEX i ON t (x)",
		"DROP TABLE same",
		"ALTER TABLE t ADD y",
		"ANALYZE",
		"REINDEX same",
		"PRAGMA user_version = 1",
		"INSERT INTO words VALUES ('a')",
		"UPDATE sqlite_sequence SET seq = 0",
		"DELETE FROM sqlite_sequence",
		"INSERT INTO event (rowid) VALUES (5)",
		"INSERT INTO lengths VALUES ('a')",
		"INSERT INTO t VALUES (zeroblob(2000000))",
		"DELETE FROM same",
		"INSERT INTO t SELECT * FROM like_t",
	};
	open_all("CREATE TABLE t (x); CREATE TABLE like_t (x); CREATE TABLE same (id INTEGER PRIMARY KEY AUTOINCREMENT, x UNIQUE); CREATE TABLE event (payload);"
		 "CREATE VIRTUAL TABLE words USING fts5 (word); INSERT INTO same DEFAULT VALUES; INSERT INTO like_t VALUES (1)");
	sqlite3_create_collation(reader.db, "length", SQLITE_UTF8, NULL, compare_lengths);
	sqlite3_create_collation(second->db, "length", SQLITE_UTF8, NULL, compare_lengths);
	client_require(&reader, "CREATE TABLE lengths (x UNIQUE COLLATE length)");
	database.budget.limit = 1 << 20;
	btree_rows_avoid_shortcuts(second->writer.db, false);
	for (size_t i = 0; i < COUNT_OF(writes); i++) {
		munit_logf(MUNIT_LOG_INFO, "%s", writes[i]);
		begin_with(first, "INSERT INTO t VALUES ('first')");
		begin_with(second, "INSERT INTO t VALUES ('second')");
		assert(client_run(second, writes[i]) == ROWS_MUST_WAIT && second->writer.wait.kind == WAITS_FOR_ALL);
		client_require(first, "ROLLBACK");
		client_require(second, writes[i]);
		assert(!second->writer.is_parked);
		assert(strcmp(client_require(second, "SELECT count(*) FROM t WHERE x = 'second'"), "1\n") == 0);
		client_check(second);
		client_require(second, "ROLLBACK");
	}
	close_all();
}

/* No statement of a node does that. It stands for a way of writing that a later SQLite may add. */
TEST(writers_are_stopped_at_a_page_that_changes_without_a_hook)
{
	open_all("CREATE TABLE t (x); INSERT INTO t VALUES (zeroblob(4))");
	begin_with(first, "INSERT INTO t VALUES (1)");
	sqlite3_blob *blob;
	row_writer_begin(&second->writer, WATCH_CHANGES);
	assert(row_writer_begin_statement(&second->writer) == SQLITE_OK);
	assert(sqlite3_blob_open(second->db, "main", "t", "x", 1, true, &blob) == SQLITE_OK);
	assert(sqlite3_blob_write(blob, "a", 1, 0) == ROWS_MUST_WAIT);
	sqlite3_blob_close(blob);
	assert(strcmp(client_require(&reader, "SELECT hex(x) FROM t"), "00000000\n") == 0);
	close_all();
}

TEST(replacing_checks_the_parent_in_its_own_table)
{
	open_all("CREATE TABLE t (id INT PRIMARY KEY, up REFERENCES t ON DELETE SET NULL ON UPDATE SET NULL)");
	assert(client_run(&reader, "REPLACE INTO t VALUES (1, 2)") == SQLITE_CONSTRAINT_FOREIGNKEY);
	assert(client_run(&reader, "INSERT INTO t VALUES (1, 2) ON CONFLICT DO UPDATE SET id = 3") == SQLITE_CONSTRAINT_FOREIGNKEY);
	close_all();
}

static const char *committed_rows(int table)
{
	char sql[64];
	snprintf(sql, sizeof sql, "SELECT * FROM t%d NOT INDEXED", table);
	return client_require(&reader, sql);
}

/* The queue of a node lets such a transaction only roll back. */
static bool has_written_a_guarded_table(const struct client *client)
{
	for (int i = 0; i < WRITERS; i++) {
		if (&clients[i] != client && row_writer_guards_against(&clients[i].writer, &client->writer) != 0) {
			return true;
		}
	}
	return false;
}

/* Returns how often a table was found as it was read, although another one had changed. */
static unsigned run_with_guards(struct random *random)
{
	static char seen[TABLES][RESULT_SIZE];
	bool is_read[TABLES] = { 0 };
	unsigned proofs = 0;
	char sql[SQL_SIZE];
	random_schema(random, sql);
	open_all(sql);
	first->guards_tables = true;
	for (int table = 0; table < TABLES; table++) {
		strcpy(seen[table], committed_rows(table));
	}
	for (int i = 0; i < STATEMENTS; i++) {
		struct client *client = &clients[random_below(random, WRITERS)];
		const int read = (int)random_below(random, TABLES);
		const bool is_open = !sqlite3_get_autocommit(client->db);
		const bool reads = client == first && is_open && one_in(random, 2);
		if (reads) {
			snprintf(sql, sizeof sql, "SELECT count(*) FROM t%d", read);
		} else if (has_written_a_guarded_table(client) || (client == first && is_open && one_in(random, 3))) {
			strcpy(sql, "ROLLBACK");
		} else {
			random_statement(random, is_open, sql);
		}
		client->writer.passes_users = one_in(random, 2);
		if (client_run(client, sql) == ROWS_MUST_WAIT) {
			client_give_up(client);
		} else if (reads) {
			is_read[read] = true;
		}
		bool has_changed = false;
		unsigned kept = 0;
		for (int table = 0; table < TABLES; table++) {
			is_read[table] &= !sqlite3_get_autocommit(first->db);
			const bool differs = strcmp(seen[table], committed_rows(table)) != 0;
			assert(!differs || !is_read[table]);
			has_changed |= differs;
			kept += is_read[table];
			strcpy(seen[table], reader.result);
		}
		proofs += has_changed && kept > 0;
	}
	first->guards_tables = false;
	close_all();
	return proofs;
}

TEST(nobody_commits_a_change_of_a_guarded_table)
{
	unsigned proofs = 0;
	for (int i = 0; i < SCHEMAS; i++) {
		proofs += run_with_guards(random);
	}
	assert(proofs > SCHEMAS);
}

TEST(private_query_fails_only_for_pages_that_it_needs)
{
	open_all("CREATE TABLE wide (id INTEGER PRIMARY KEY, n, filler); CREATE TABLE small (x);"
		 "WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n LIMIT 20000) INSERT INTO wide SELECT i, 0, zeroblob(30) FROM n");
	database.budget.limit = 1;
	begin_with(first, "UPDATE wide SET n = 1 WHERE id % 20 = 0");
	client_require(first, "INSERT INTO small VALUES (7)");
	assert(client_query_privately(first, "SELECT sum(n) FROM wide") == SQLITE_FULL);
	assert(client_query_privately(first, "SELECT x FROM small") == SQLITE_OK && strcmp(first->result, "7\n") == 0);
	client_require(first, "COMMIT");
	assert(strcmp(client_require(&reader, "SELECT sum(n) FROM wide"), "1000\n") == 0);
	close_all();
}

TEST(updates_of_one_large_row_keep_the_log_small)
{
	open_all("CREATE TABLE document (id INTEGER PRIMARY KEY, n, body); INSERT INTO document VALUES (1, 0, zeroblob(100000)), (2, 0, '')");
	database.budget.limit = 4 * 1024 * 1024;
	begin_with(second, "UPDATE document SET n = 1 WHERE id = 2");
	client_require(first, "BEGIN");
	for (int i = 0; i < 100; i++) {
		client_require(first, i == 50 ? "SAVEPOINT half" : "UPDATE document SET n = n + 1 WHERE id = 1");
	}
	assert(strcmp(client_require(first, "SELECT n, length(body) FROM document"), "99|100000\n0|0\n") == 0);
	client_require(first, "ROLLBACK TO half");
	assert(client_run(second, "DELETE FROM document WHERE id = 1") == ROWS_MUST_WAIT);
	client_give_up(second);
	client_require(first, "COMMIT");
	assert(strcmp(client_require(second, "SELECT n, length(body) FROM document"), "50|100000\n1|0\n") == 0);
	close_all();
}
