/* Transactions that own their tables, and work on pages of their own. */

#include <stdio.h>
#include <string.h>

#include "clients.h"
#include "random_sql.h"
#include "rows/detached.h"
#include "support/tests.h"

enum { SCHEMAS = 25, STATEMENTS = 400, WRITERS = 4 };

static struct database database;
static struct client clients[WRITERS];
static struct client *const owner = &clients[0];
static struct client *const other = &clients[1];
static struct client reader;

static void open_all(const char *schema)
{
	database_create(&database);
	client_open(&reader, &database, false);
	assert(sqlite3_exec(reader.db, schema, NULL, NULL, NULL) == SQLITE_OK);
	for (int i = 0; i < WRITERS; i++) {
		clients[i] = (struct client){ 0 };
		client_open(&clients[i], &database, true);
		assert(sqlite3_exec(clients[i].db, "SELECT * FROM sqlite_schema", NULL, NULL, NULL) == SQLITE_OK);
	}
	owner->detaches = true;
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

static void expect(struct client *client, const char *sql, const char *rows)
{
	if (strcmp(client_require(client, sql), rows) != 0) {
		fprintf(stderr, "%s\ngives:\n%s\nand not:\n%s\n", sql, client->result, rows);
		assert(false);
	}
}

static void begin_defining(struct client *client)
{
	client->detaches = client->defines = client->guards_tables = true;
	client_require(client, "BEGIN");
}

/* Each one compiles, whatever the others have done. */
static void random_definition(struct random *random, char sql[SQL_SIZE], unsigned number)
{
	const unsigned table = random_below(random, TABLES);
	const unsigned earlier = random_below(random, 3);
	switch (random_below(random, 7)) {
		case 0:
			return (void)sprintf(sql, "CREATE INDEX IF NOT EXISTS extra_%u ON t%u (body, n)", earlier, table);
		case 1:
			return (void)sprintf(sql, "DROP INDEX IF EXISTS extra_%u", earlier);
		case 2:
			return (void)sprintf(sql, "CREATE TABLE IF NOT EXISTS copy_%u AS SELECT * FROM t%u", earlier, table);
		case 3:
			return (void)sprintf(sql, "DROP TABLE IF EXISTS copy_%u", earlier);
		case 4:
			return (void)sprintf(sql, "CREATE TABLE new_%u (id INTEGER PRIMARY KEY AUTOINCREMENT, code UNIQUE DEFAULT '%0*u')", number,
					     (int)random_below(random, 900), 0);
		case 5:
			return (void)sprintf(sql, "REINDEX t%u", table);
		default:
			return (void)sprintf(sql, "ALTER TABLE counted ADD COLUMN added_%u CHECK (added_%u > 0)", number, number);
	}
}

static void run_on_both(struct client *twin, const char *sql)
{
	const int code = client_run(owner, sql);
	if (code != client_run(twin, sql) || strcmp(owner->result, twin->result) != 0) {
		fprintf(stderr, "%s\ngives %d:\n%s\nand without own pages:\n%s\n", sql, code, owner->result, twin->result);
		assert(false);
	}
	/* Without a journal, SQLite keeps the deferred violations of a statement that has failed. */
	if (code == SQLITE_CONSTRAINT_FOREIGNKEY) {
		const struct connection_counts counts = btree_rows_counts(owner->db);
		btree_rows_set_counts(twin->db, &counts);
	}
}

static void compare_tables(struct client *twin)
{
	char sql[64];
	for (int table = 0; table < TABLES; table++) {
		snprintf(sql, sizeof sql, "SELECT * FROM t%d NOT INDEXED", table);
		run_on_both(twin, sql);
	}
	run_on_both(twin, "SELECT rowid, * FROM audit UNION ALL SELECT id, 0, 0 FROM counted UNION ALL SELECT *, 0, 0 FROM own");
	run_on_both(twin, "SELECT * FROM sqlite_sequence WHERE name <> 'beside' ORDER BY name");
	run_on_both(twin, "SELECT name, length(sql) FROM sqlite_schema ORDER BY name");
	if (sqlite3_get_autocommit(twin->db)) {
		run_on_both(twin, "SELECT rowid, * FROM event");
	}
}

/* It takes and frees pages, so the owner never finds the database as it was. */
static void write_beside(struct random *random)
{
	char sql[128];
	snprintf(sql, sizeof sql, one_in(random, 3) ? "DELETE FROM beside WHERE id %% 3 = %u %% 3" : "INSERT INTO beside (body) VALUES (zeroblob(%u))",
		 random_below(random, 3000));
	assert(client_run(other, sql) == SQLITE_OK);
	if (one_in(random, 10)) {
		sqlite3_wal_checkpoint(other->db, NULL);
	}
}

TEST(detaching_changes_no_result)
{
	static struct client twin;
	char sql[SQL_SIZE];
	unsigned grafts = 0;
	for (int schema = 0; schema < SCHEMAS; schema++) {
		struct database of_twin;
		random_schema(random, sql);
		strcat(sql, "CREATE TABLE beside (id INTEGER PRIMARY KEY AUTOINCREMENT, body)");
		open_all(sql);
		database_create(&of_twin);
		client_open(&twin, &of_twin, false);
		assert(sqlite3_exec(twin.db, sql, NULL, NULL, NULL) == SQLITE_OK);
		random_temporary_trigger(random, sql);
		assert(sqlite3_exec(owner->db, sql, NULL, NULL, NULL) == SQLITE_OK && sqlite3_exec(twin.db, sql, NULL, NULL, NULL) == SQLITE_OK);
		for (unsigned i = 0; i < STATEMENTS; i++) {
			const bool was_detached = owner->writer.is_detached;
			owner->detaches = one_in(random, 3);
			if (was_detached && one_in(random, 8)) {
				random_definition(random, sql, i);
			} else {
				random_statement(random, !sqlite3_get_autocommit(twin.db), sql);
			}
			run_on_both(&twin, sql);
			run_on_both(&twin, "SELECT changes()");
			if (one_in(random, 3)) {
				write_beside(random);
			}
			if (was_detached && !owner->writer.is_detached) {
				grafts += strcmp(sql, "COMMIT") == 0;
				client_check(&reader);
			}
			if (one_in(random, 5)) {
				compare_tables(&twin);
			}
		}
		run_on_both(&twin, "COMMIT");
		run_on_both(&twin, "ROLLBACK");
		compare_tables(&twin);
		client_close(&twin);
		database_delete(&of_twin);
		close_all();
	}
	assert(grafts > SCHEMAS * STATEMENTS / 100);
}

TEST(owners_and_writers_keep_all_constraints)
{
	char sql[SQL_SIZE];
	unsigned beside_others = 0;
	for (int schema = 0; schema < SCHEMAS; schema++) {
		random_schema(random, sql);
		open_all(sql);
		for (unsigned i = 0; i < 3 * STATEMENTS; i++) {
			struct client *client = &clients[random_below(random, WRITERS)];
			client->detaches = one_in(random, 2);
			if (client->writer.is_detached && one_in(random, 8)) {
				random_definition(random, sql, i);
			} else {
				random_statement(random, !sqlite3_get_autocommit(client->db), sql);
			}
			if (client_run(client, sql) == ROWS_MUST_WAIT) {
				client_give_up(client);
				client_run(client, one_in(random, 2) ? "ROLLBACK" : "SELECT 1");
			} else if (sqlite3_get_autocommit(client->db)) {
				client_check(&reader);
			}
			beside_others += client->writer.is_detached && database.locks.parked->next != NULL;
		}
		close_all();
	}
	assert(beside_others > SCHEMAS * STATEMENTS / 10);
}

#define FAMILY                                                                                                             \
	"CREATE TABLE p (id INTEGER PRIMARY KEY AUTOINCREMENT, n); CREATE TABLE c (id INTEGER PRIMARY KEY AUTOINCREMENT, p REFERENCES p);" \
	"CREATE TABLE u (id INTEGER PRIMARY KEY AUTOINCREMENT); CREATE TABLE event (payload); INSERT INTO p VALUES (1, 0), (2, 0)"

TEST(writers_wait_only_for_the_tables_of_an_owner)
{
	static const struct {
		const char *owned;
		const char *next;
		bool waits;
	} cases[] = {
		{ "INSERT INTO c VALUES (1, 1)", "INSERT INTO c VALUES (2, 1)", true },
		{ "INSERT INTO c VALUES (1, 1)", "UPDATE p SET n = 1", false },
		{ "INSERT INTO c VALUES (1, 1)", "INSERT INTO p VALUES (3, 0)", false },
		{ "INSERT INTO c VALUES (1, 1)", "DELETE FROM p WHERE id = 1", true },
		{ "INSERT INTO c VALUES (1, 1)", "UPDATE p SET id = 9 WHERE id = 1", true },
		{ "UPDATE p SET n = 1", "INSERT INTO c VALUES (1, 1)", false },
		{ "DELETE FROM p WHERE id = 1", "INSERT INTO c VALUES (1, 1)", true },
		{ "INSERT INTO u SELECT id FROM p", "UPDATE p SET n = 1", false },
		{ "INSERT INTO event VALUES (1)", "INSERT INTO event VALUES (2)", false },
		{ "SELECT dqlite_lock_row('UPDATE', 'WAIT', 'p', rowid) FROM p WHERE id = 1", "UPDATE p SET n = 1 WHERE id = 2", true },
		{ "SELECT dqlite_lock_key('UPDATE', 'WAIT', 7)", "SELECT 1", false },
	};
	open_all(FAMILY);
	for (size_t i = 0; i < COUNT_OF(cases); i++) {
		munit_logf(MUNIT_LOG_INFO, "%s; %s", cases[i].owned, cases[i].next);
		client_require(owner, "BEGIN");
		client_require(owner, cases[i].owned);
		assert(owner->writer.is_detached && owner->writer.owns_all == (i + 1 == COUNT_OF(cases)));
		client_require(other, "BEGIN");
		assert(client_run(other, cases[i].next) == (cases[i].waits ? ROWS_MUST_WAIT : SQLITE_OK));
		client_require(owner, "ROLLBACK");
		client_require(other, "ROLLBACK");

		/* In the other order, the owner waits. */
		client_require(other, "BEGIN");
		client_require(other, cases[i].next);
		client_require(owner, "BEGIN");
		assert(client_run(owner, cases[i].owned) == (cases[i].waits || i + 1 == COUNT_OF(cases) ? ROWS_MUST_WAIT : SQLITE_OK));
		client_require(owner, "ROLLBACK");
		client_require(other, "ROLLBACK");
	}
	close_all();
}

TEST(owner_merges_its_counters_and_appends_at_its_commit)
{
	open_all(FAMILY);
	client_require(owner, "BEGIN");
	client_require(owner, "INSERT INTO event VALUES ('a')");
	client_require(owner, "SAVEPOINT s");
	client_require(other, "INSERT INTO u VALUES (50)");
	client_require(other, "DELETE FROM u");
	client_require(other, "INSERT INTO p VALUES (70, 0)");
	client_require(other, "INSERT INTO event VALUES ('b')");
	expect(owner, "INSERT INTO u DEFAULT VALUES RETURNING id", "51\n");
	client_require(owner, "INSERT INTO event VALUES ('undone')");
	client_require(owner, "ROLLBACK TO s");
	expect(owner, "INSERT INTO u DEFAULT VALUES RETURNING id", "51\n");
	client_require(owner, "INSERT INTO c VALUES (5, 70)");
	client_require(other, "INSERT INTO p VALUES (71, 0)");
	client_require(owner, "COMMIT");
	expect(&reader, "SELECT * FROM sqlite_sequence ORDER BY name", "c|5\np|71\nu|51\n");
	expect(&reader, "SELECT rowid, * FROM event", "1|b\n2|a\n");
	close_all();
}

TEST(definition_commits_only_beside_the_writers_of_unrelated_tables)
{
	static const struct {
		const char *written;
		bool waits;
	} cases[] = { { "INSERT INTO u DEFAULT VALUES", false }, { "UPDATE p SET n = 1", true }, { "INSERT INTO c VALUES (1, 1)", true } };
	for (size_t i = 0; i < COUNT_OF(cases); i++) {
		open_all(FAMILY);
		client_require(other, "BEGIN");
		client_require(other, cases[i].written);
		begin_defining(owner);
		client_require(owner, "CREATE TRIGGER never BEFORE UPDATE ON p BEGIN SELECT RAISE(ABORT, 'never'); END");
		assert(client_run(owner, "COMMIT") == (cases[i].waits ? ROWS_MUST_WAIT : SQLITE_OK));
		client_require(other, cases[i].waits ? "SELECT 1" : cases[i].written);
		client_require(other, "COMMIT");
		expect(&reader, "SELECT count(*) FROM sqlite_schema WHERE name = 'never'", cases[i].waits ? "0\n" : "1\n");
		close_all();
	}
}

TEST(owner_follows_the_definitions_of_another_also_after_a_rollback)
{
	open_all(FAMILY);
	client_require(owner, "BEGIN");
	client_require(owner, "SAVEPOINT s");
	client_require(owner, "INSERT INTO u DEFAULT VALUES");
	begin_defining(other);
	for (int i = 0; i < 30; i++) {
		char sql[64];
		sprintf(sql, "CREATE TABLE later_%d AS SELECT %d AS n", i, i);
		client_require(other, sql);
	}
	client_require(other, "COMMIT");
	expect(owner, "SELECT count(*) FROM sqlite_schema WHERE name LIKE 'later%'", "30\n");
	client_require(owner, "ROLLBACK TO s");
	client_require(owner, "CREATE INDEX own ON later_29 (n)");
	expect(owner, "PRAGMA integrity_check", "ok\n");
	client_require(owner, "COMMIT");
	expect(&reader, "SELECT count(*) FROM sqlite_schema WHERE name LIKE 'later%' OR name = 'own'", "31\n");
	close_all();
}

TEST(rebuilt_table_takes_the_pages_of_the_old_one)
{
	open_all("CREATE TABLE t AS WITH RECURSIVE n (i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 300) SELECT i, randomblob(i * 9) AS body FROM n");
	char before[64];
	snprintf(before, sizeof before, "%.63s", client_require(&reader, "SELECT page_count / 10, sum(length(body)) FROM pragma_page_count, t"));
	begin_defining(owner);
	client_require(owner, "CREATE TABLE copy AS SELECT * FROM t");
	client_require(owner, "DROP TABLE t");
	client_require(owner, "ALTER TABLE copy RENAME TO t");
	expect(owner, "SELECT (page_count - freelist_count) / 10, sum(length(body)) FROM pragma_page_count, pragma_freelist_count, t", before);
	client_require(owner, "COMMIT");
	expect(&reader, "SELECT page_count / 10, sum(length(body)) FROM pragma_page_count, t", before);
	close_all();
}

TEST(owner_writes_a_virtual_table_with_the_whole_database)
{
	open_all(FAMILY);
	begin_defining(owner);
	client_require(owner, "CREATE VIRTUAL TABLE words USING fts5 (text)");
	client_require(owner, "INSERT INTO words VALUES ('own pages'), ('shared pages')");
	assert(owner->writer.owns_all);
	client_require(owner, "COMMIT");
	client_require(&reader, "SELECT * FROM sqlite_schema");
	expect(&reader, "SELECT text FROM words ('own')", "own pages\n");
	close_all();
}
