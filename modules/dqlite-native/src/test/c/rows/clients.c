#include "clients.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "rows/detached.h"

void database_create(struct database *database)
{
	static unsigned count;
	*database = (struct database){ 0 };
	snprintf(database->path, sizeof database->path, "%s/rows-%d-%u", getenv("TMPDIR"), getpid(), count++);
	row_locks_init(&database->locks, &database->budget, "event");
}

void database_delete(struct database *database)
{
	assert(database->locks.parked == NULL && database->budget.used == 0);
	traces_forget(&database->locks.traces, database->locks.traces.last_number);
	unlink(database->path);
}

void client_open(struct client *client, struct database *database, bool has_row_locks)
{
	client->database = database;
	client->has_row_locks = has_row_locks;
	assert(sqlite3_open(database->path, &client->db) == SQLITE_OK);
	sqlite3_extended_result_codes(client->db, true);
	assert(btree_rows_add_functions(client->db) == SQLITE_OK);
	btree_traces_open(client->db, &client->tracer);
	/* Small pages split often, and a small cache spills them. */
	assert(sqlite3_exec(client->db, "PRAGMA page_size = 512; PRAGMA journal_mode = WAL; PRAGMA foreign_keys = ON; PRAGMA cache_size = 20",
			    NULL, NULL, NULL) == SQLITE_OK);
	if (has_row_locks) {
		assert(row_writer_open(&client->writer, client->db, &database->locks, &client->tracer) == SQLITE_OK);
		btree_rows_avoid_shortcuts(client->writer.db, true);
	}
}

void client_close(struct client *client)
{
	if (client->has_row_locks) {
		row_writer_close(&client->writer);
	}
	assert(sqlite3_close(client->db) == SQLITE_OK);
	trace_clear(&client->tracer.own);
}

static void add_to_result(struct client *client, const char *text, const char *end)
{
	const size_t used = strlen(client->result);
	assert(used + strlen(text) + strlen(end) < RESULT_SIZE);
	strcat(strcat(client->result + used, text), end);
}

static void add_value(struct client *client, sqlite3_stmt *stmt, int column, const char *end)
{
	if (sqlite3_column_type(stmt, column) != SQLITE_BLOB) {
		const char *text = (const char *)sqlite3_column_text(stmt, column);
		return add_to_result(client, text != NULL ? text : "NULL", end);
	}
	const unsigned char *bytes = sqlite3_column_blob(stmt, column);
	const int length = sqlite3_column_bytes(stmt, column);
	unsigned hash = 0;
	for (int i = 0; i < length; i++) {
		hash = hash * 31 + bytes[i];
	}
	char text[32];
	snprintf(text, sizeof text, "%d:%x", length, hash);
	add_to_result(client, text, end);
}

static int step(struct client *client, sqlite3_stmt *stmt)
{
	struct traces *traces = &client->database->locks.traces;
	int rv;
	while ((rv = sqlite3_step(stmt)) == SQLITE_ROW) {
		for (int i = 0; i < sqlite3_column_count(stmt); i++) {
			add_value(client, stmt, i, i + 1 < sqlite3_column_count(stmt) ? "|" : "\n");
		}
	}
	if (rv != SQLITE_DONE && rv != ROWS_MUST_WAIT) {
		add_to_result(client, sqlite3_errmsg(client->db), "");
	}
	sqlite3_reset(stmt);
	traces_end_statement(client->db);
	if (client->leaves_pending) {
		assert(traces_make_room(traces));
		traces_add(traces, &client->tracer, client->has_row_locks ? row_writer_keys(&client->writer) : NULL);
	}
	return rv == SQLITE_DONE ? SQLITE_OK : rv;
}

static void end_statement(struct client *client)
{
	struct row_writer *writer = &client->writer;
	row_writer_end_statement(writer);
	if (sqlite3_get_autocommit(client->db) || writer->level == WATCH_KEYS) {
		row_writer_end(writer);
	} else if (!client->keeps_lock) {
		assert(writer->is_parked || row_writer_park(writer) == (writer->level == WATCH_CHANGES));
	}
}

static bool is_blocked(const struct row_writer *writer)
{
	const struct row_writer *other = writer->locks->parked;
	while (other != NULL && (other == writer || !row_writer_blocks(other, writer))) {
		other = other->next;
	}
	return other != NULL;
}

static void do_nothing(sqlite3 *db)
{
	(void)db;
}

static int commit_sealed(struct client *client, sqlite3_stmt *stmt)
{
	struct row_writer *writer = &client->writer;
	row_writer_unpark(writer);
	assert(row_writer_begin_statement(writer) == SQLITE_OK && detached_prepare(writer, stmt) == SQLITE_OK);
	const int rv = step(client, stmt);
	assert(rv == SQLITE_OK && sqlite3_get_autocommit(client->db));
	detached_has_committed(writer);
	return rv;
}

/* A commit that would have to wait is rolled back. */
static int step_detached(struct client *client, sqlite3_stmt *stmt)
{
	struct row_writer *writer = &client->writer;
	writer->limits = (struct page_limits){ .changed.pages = UINT32_MAX, .added.pages = UINT32_MAX };
	int rv = ROWS_MUST_WAIT;
	while (rv == ROWS_MUST_WAIT && !is_blocked(writer)) {
		client->result[0] = '\0';
		if (btree_pages_state(client->db) == PAGES_SEALED) {
			rv = commit_sealed(client, stmt);
			break;
		}
		if (writer->wait.kind != WAITS_FOR_NOTHING) {
			detached_take(writer);
		}
		if (client->guards_tables) {
			row_writer_guard_tables(writer);
		}
		assert(detached_begin_statement(writer, do_nothing) == SQLITE_OK);
		rv = detached_prepare(writer, stmt);
		assert(rv == SQLITE_OK || rv == ROWS_MUST_WAIT);
		rv = rv == SQLITE_OK ? step(client, stmt) : rv;
		if (writer->wait.kind != WAITS_FOR_NOTHING) {
			rv = ROWS_MUST_WAIT;
			row_writer_undo_statement(writer);
		}
	}
	if (btree_pages_state(client->db) == PAGES_SEALED) {
		assert(sqlite3_exec(client->db, "ROLLBACK", NULL, NULL, NULL) == SQLITE_OK);
	}
	end_statement(client);
	writer->wait = (struct row_wait){ 0 };
	return rv;
}

static int step_with_row_locks(struct client *client, sqlite3_stmt *stmt)
{
	struct row_writer *writer = &client->writer;
	if (client->detaches && writer->level == WATCH_NOTHING && !sqlite3_get_autocommit(client->db)) {
		row_writer_begin(writer, WATCH_CHANGES);
		assert(row_writer_park(writer));
	}
	const bool can_detach = writer->is_parked && writer->level == WATCH_CHANGES && !writer->log.has_claims && btree_pages_are_possible(client->db);
	if (client->detaches && can_detach && !writer->is_detached && !btree_rows_is_rollback(stmt)) {
		writer->wait = (struct row_wait){ 0 };
		detached_want_tables(writer, client->defines);
		return step_detached(client, stmt);
	}
	if (writer->is_detached) {
		return step_detached(client, stmt);
	}
	const bool lacks_pages = writer->is_parked && writer->level == WATCH_CHANGES;
	row_writer_unpark(writer);
	if (writer->level == WATCH_NOTHING) {
		row_writer_begin(writer, sqlite3_get_autocommit(client->db) ? WATCH_KEYS : WATCH_CHANGES);
	}
	if (client->guards_tables && writer->level == WATCH_CHANGES) {
		row_writer_guard_tables(writer);
	}
	assert(row_writer_begin_statement(writer) == SQLITE_OK);
	assert(!lacks_pages || btree_rows_is_rollback(stmt) || row_writer_put_back(writer) == SQLITE_OK);
	const int rv = step(client, stmt);
	assert((rv == ROWS_MUST_WAIT) == (writer->wait.kind != WAITS_FOR_NOTHING));
	if (rv == ROWS_MUST_WAIT) {
		row_writer_undo_statement(writer);
	}
	if (writer->log.has_claims && rv == ROWS_MUST_WAIT) {
		assert(row_writer_park(writer));
	} else {
		end_statement(client);
	}
	return rv;
}

void client_give_up(struct client *client)
{
	end_statement(client);
}

int client_run(struct client *client, const char *sql)
{
	sqlite3_stmt *stmt;
	client->result[0] = '\0';
	int rv = sqlite3_prepare_v2(client->db, sql, -1, &stmt, NULL);
	if (rv != SQLITE_OK) {
		fprintf(stderr, "%s does not compile: %s\n", sql, sqlite3_errmsg(client->db));
		abort();
	}
	traces_begin_statement(&client->database->locks.traces, client->db, &client->tracer);
	rv = client->has_row_locks ? step_with_row_locks(client, stmt) : step(client, stmt);
	sqlite3_finalize(stmt);
	return rv;
}

int client_query_privately(struct client *client, const char *sql)
{
	sqlite3_stmt *stmt;
	client->result[0] = '\0';
	assert(sqlite3_prepare_v2(client->db, sql, -1, &stmt, NULL) == SQLITE_OK);
	btree_rows_drop_pages(client->db);
	const int rv = row_writer_put_back_for(&client->writer, stmt);
	assert(rv != SQLITE_OK || step(client, stmt) == SQLITE_OK);
	sqlite3_finalize(stmt);
	row_writer_end_statement(&client->writer);
	return rv;
}

const char *client_require(struct client *client, const char *sql)
{
	const int rv = client_run(client, sql);
	if (rv != SQLITE_OK) {
		fprintf(stderr, "%s has failed with %d: %s\n", sql, rv, client->result);
		abort();
	}
	return client->result;
}

void client_commit_pending(struct client *client)
{
	client->leaves_pending = true;
	client_require(client, "COMMIT");
	client->leaves_pending = false;
}

void client_check(struct client *client)
{
	if (strcmp(client_require(client, "PRAGMA integrity_check"), "ok\n") != 0 || client_require(client, "PRAGMA foreign_key_check")[0] != '\0') {
		fprintf(stderr, "The database is wrong: %s\n", client->result);
		abort();
	}
}
