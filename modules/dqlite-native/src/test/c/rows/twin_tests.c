/* A connection that is parked after most statements, beside a twin without row locks. */

#include <stdio.h>
#include <string.h>

#include "clients.h"
#include "random_sql.h"
#include "support/tests.h"

enum { SCHEMAS = 25, STATEMENTS = 300 };

static void run_on_both(struct client *parked, struct client *twin, const char *sql)
{
	const int code = client_run(parked, sql);
	if (code != client_run(twin, sql) || strcmp(parked->result, twin->result) != 0) {
		fprintf(stderr, "%s\ngives %d:\n%s\nand without parking:\n%s\n", sql, code, parked->result, twin->result);
		assert(false);
	}
}

static unsigned private_queries;

/* Another connection has the write lock meanwhile. */
static void query_privately_on_both(struct client *parked, struct client *twin, const char *sql)
{
	sqlite3 *other;
	assert(sqlite3_open(parked->database->path, &other) == SQLITE_OK && sqlite3_exec(other, "BEGIN IMMEDIATE", NULL, NULL, NULL) == SQLITE_OK);
	assert(client_query_privately(parked, sql) == SQLITE_OK && strcmp(parked->result, client_require(twin, sql)) == 0);
	assert(sqlite3_close(other) == SQLITE_OK);
	private_queries += parked->writer.log.length > 0;
}

static void compare_tables(struct client *parked, struct client *twin)
{
	char sql[64];
	for (int table = 0; table < TABLES; table++) {
		snprintf(sql, sizeof sql, "SELECT * FROM t%d NOT INDEXED", table);
		if (parked->writer.is_parked) {
			query_privately_on_both(parked, twin, sql);
		}
		run_on_both(parked, twin, sql);
	}
	if (parked->writer.is_parked) {
		query_privately_on_both(parked, twin, "SELECT * FROM pragma_integrity_check, (SELECT count(*) FROM audit), (SELECT count(*) FROM event)");
	}
	run_on_both(parked, twin, "SELECT rowid, * FROM audit UNION ALL SELECT rowid, *, 0 FROM event UNION ALL SELECT rowid, * FROM sqlite_sequence");
	run_on_both(parked, twin, "SELECT * FROM counted UNION ALL SELECT * FROM own");
}

static void define_on_both(struct client *parked, struct client *twin, const char *sql)
{
	assert(sqlite3_exec(parked->db, sql, NULL, NULL, NULL) == SQLITE_OK && sqlite3_exec(twin->db, sql, NULL, NULL, NULL) == SQLITE_OK);
}

static size_t shrunk_bytes;

static size_t shrink_log(struct client *client)
{
	struct row_writer *writer = &client->writer;
	const size_t length = writer->log.length;
	if (writer->is_parked) {
		const uint32_t schema = writer->schema;
		row_writer_unpark(writer);
		row_log_shrink(&writer->log);
		assert(row_writer_park(writer));
		writer->schema = schema;
	}
	return length - writer->log.length;
}

/* Returns how often it was parked with changes. */
static unsigned run_schema(struct random *random)
{
	static struct client parked;
	static struct client twin;
	struct database databases[2];
	database_create(&databases[0]);
	database_create(&databases[1]);
	client_open(&parked, &databases[0], true);
	client_open(&twin, &databases[1], false);
	char sql[SQL_SIZE];
	random_schema(random, sql);
	define_on_both(&parked, &twin, sql);
	random_temporary_trigger(random, sql);
	define_on_both(&parked, &twin, sql);

	unsigned parks = 0;
	for (int i = 0; i < STATEMENTS; i++) {
		random_statement(random, !sqlite3_get_autocommit(twin.db), sql);
		/* Parking would hide what a rollback to a savepoint has left in the pages. */
		parked.keeps_lock = strncmp(sql, "ROLLBACK TO", strlen("ROLLBACK TO")) == 0;
		run_on_both(&parked, &twin, sql);
		if (parked.keeps_lock) {
			compare_tables(&parked, &twin);
		}
		parked.keeps_lock = false;
		run_on_both(&parked, &twin, "SELECT changes(), last_insert_rowid()");
		/* If this fails after an update of SQLite, it writes rows in a way that has no hook. */
		assert(parked.writer.is_parked == !sqlite3_get_autocommit(twin.db));
		shrunk_bytes += one_in(random, 3) ? shrink_log(&parked) : 0;
		parks += parked.writer.log.length > 0;
		if (one_in(random, 5)) {
			compare_tables(&parked, &twin);
		}
	}
	run_on_both(&parked, &twin, "COMMIT");
	run_on_both(&parked, &twin, "ROLLBACK");
	compare_tables(&parked, &twin);
	client_check(&parked);
	client_close(&parked);
	client_close(&twin);
	database_delete(&databases[0]);
	database_delete(&databases[1]);
	return parks;
}

TEST(parking_changes_no_result)
{
	unsigned parks = 0;
	for (int i = 0; i < SCHEMAS; i++) {
		parks += run_schema(random);
	}
	assert(parks > SCHEMAS * STATEMENTS / 4 && private_queries > parks / 2 && shrunk_bytes > 0);
}
