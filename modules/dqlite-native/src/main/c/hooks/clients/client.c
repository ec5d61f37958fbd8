#include "client.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "hooks/statements/statement_text.h"
#include "hooks/statements/temporary_files.h"
#include "hooks/statements/temporary_tables.h"
#include "hooks/vfs/file_state.h"
#include "hooks/vfs/generations.h"
#include "responses.h"
#include "src/conn.h"
#include "src/protocol.h"
#include "src/server.h"
#include "src/utils.h"

struct dqlite_node *node_of(const struct gateway *g)
{
	return CONTAINER_OF(g->config, struct dqlite_node, config);
}

static bool is_gone(const struct leader *leader)
{
	return leader->close_cb != NULL || ((const struct gateway *)leader->data)->close_cb != NULL;
}

static bool took_too_much_memory(const struct gateway *g, int status)
{
	return g->client.run.memory.exceeded_limit != 0 && status == RAFT_ERROR;
}

uint64_t client_now(const struct gateway *g)
{
	return uv_now(&node_of(g)->loop);
}

void client_connected(struct conn *c)
{
	struct gateway *g = &c->gateway;
	g->client.id = ++node_of(g)->watch.connections;
	g->client.lock_wait = UINT64_MAX;
	g->client.connected_at = client_now(g);
	client_machine_connected(c);
}

void client_opened(struct gateway *g)
{
	g->client.file = file_of(g->leader->conn);
	g->client.in_transaction = false;
	g->client.aborted_by = 0;
	g->client.temporary_megabytes = 0;
	g->client.has_locks = false;
	g->client.backlog.is_known = false;
	reader_opened(g);
}

void client_responds(struct gateway *g, int failure)
{
	g->client.active_at = client_now(g);
	g->client.last_failure = failure;
}

bool client_statement_begins(struct exec *exec)
{
	struct gateway *g = exec->data;
	struct client *client = &g->client;
	const char *sql = exec->sql != NULL ? exec->sql : sqlite3_sql(exec->stmt);
	const size_t length = strnlen(sql, sizeof client->statement - 1);
	memcpy(client->statement, sql, length);
	client->statement[length] = '\0';
	client->active_at = client_now(g);
	if (!client->has_locks) {
		client->locked_at = client->active_at;
	}
	client->last_failure = 0;
	generation_follow(exec->leader->conn);
	const bool runs = exec->work_cb != NULL;
	return !is_gone(exec->leader) && (client->aborted_by == 0 || !runs || text_begins_with(sql, "ROLLBACK"));
}

/*
 * SQLite rolls a transaction back when it lacks memory or space. The requests that a client has sent ahead would then
 * commit one by one. So an empty transaction takes its place, in which only a rollback runs. Other drivers than ours only
 * get this for the failures that other builds do not have.
 */
static void replace_lost_transaction(struct client *client, sqlite3 *conn)
{
	const int code = client->last_failure;
	const bool is_limit = code == FAILURE_STATEMENT_MEMORY || code == FAILURE_TRANSACTION_SIZE || code == FAILURE_RETURNED_TEXT ||
			      code == FAILURE_DATA_QUOTA || code == FAILURE_DAMAGED_PAGE || lock_queue_ends_transaction(code);
	const bool is_shortage = (code & 0xff) == SQLITE_NOMEM || (code & 0xff) == SQLITE_FULL;
	const bool was_to_end = text_begins_with(client->statement, "COMMIT") || text_begins_with(client->statement, "END");
	if (client->aborted_by != 0) {
		const bool is_over = text_begins_with(client->statement, "ROLLBACK") && client->aborted_by != SQLITE_IOERR_NOT_LEADER;
		client->aborted_by = is_over ? 0 : client->aborted_by;
	} else if (client->in_transaction && !was_to_end && (is_limit || (is_shortage && client->is_introduced))) {
		client->aborted_by = code;
		sqlite3_exec(conn, "BEGIN", NULL, NULL, NULL);
	}
}

void client_statement_ended(struct leader *leader)
{
	struct gateway *g = leader->data;
	struct client *client = &g->client;
	schema_mark_statement_ended(&client->mark);
	statement_run_reset(&client->run);
	parking_statement_ended(leader);
	if (sqlite3_get_autocommit(leader->conn)) {
		replace_lost_transaction(client, leader->conn);
	}
	if (!is_gone(leader) && !is_reader(g)) {
		temporary_tables_limit(g);
	}
	session_statement_ended(leader->conn);
	client->in_transaction = !sqlite3_get_autocommit(leader->conn);
	client->has_locks = sqlite3_txn_state(leader->conn, NULL) != SQLITE_TXN_NONE;
	if (!client->has_locks) {
		client->backlog.is_known = false;
	}
}

uint64_t client_lock_wait(const struct leader *leader)
{
	const struct gateway *g = leader->data;
	return g->client.lock_wait != UINT64_MAX ? g->client.lock_wait : g->config->busy_timeout;
}

void client_describe(const struct gateway *g, char *text, size_t size)
{
	const struct client *client = &g->client;
	snprintf(text, size, "connection %" PRIu64 " (%s%s%s)", client->id, client->name[0] != '\0' ? client->name : "no name",
		 client->address[0] != '\0' ? ", from " : "", client->address);
}

void client_statement(const struct gateway *g, char text[CLIENT_STATEMENT_SIZE])
{
	text_without_values(text, CLIENT_STATEMENT_SIZE, g->client.statement);
}

bool client_is_sending(const struct gateway *g)
{
	return uv_stream_get_write_queue_size(CONTAINER_OF(g, struct conn, gateway)->transport.stream) > 0;
}

bool client_is_idle(const struct gateway *g)
{
	return g->req == NULL || client_is_sending(g);
}

bool client_is_waiting(const struct gateway *g)
{
	return g->leader != NULL && g->leader->exec != NULL && g->leader->exec->timer.handle != NULL;
}

bool client_claims_write_lock(const struct gateway *g)
{
	return g->leader->db->active_leader == g->leader || reservation_is_held(g->leader) || g->leader->parking.is_open ||
	       g->client.waiting_since_ns != 0;
}

bool client_blocks_writers(const struct gateway *g, uint64_t since)
{
	const struct db *db = g->leader->db;
	if (parking_is_logged(g->leader) && (g->req == NULL || g->leader->parking.rows.is_parked)) {
		return lock_queue_waiters(g->leader) > 0 || g->leader->parking.last_wanted_ns / 1000000 > since;
	}
	return !queue_empty(&db->pending_queue) || db->lock.last_wanted_ns / 1000000 > since;
}

void client_end(struct gateway *g, int code, const char *format, ...)
{
	struct client *client = &g->client;
	if (client->end.code != 0 || g->close_cb != NULL) {
		return;
	}
	client->end.code = code;
	client->end.at = client_now(g);
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(client->end.text, sizeof client->end.text, format, arguments);
	va_end(arguments);

	gateway__close_leader(g);
	if (client_is_waiting(g)) {
		leader_exec_abort(g->leader->exec);
	}
}

int client_refuses_commit(const struct exec *exec)
{
	/* Only the entries of another leader can replace the generation under a writer. */
	if (is_gone(exec->leader) || generation_is_old(((const struct gateway *)exec->data)->client.file)) {
		return RAFT_NOTLEADER;
	}
	const struct gateway *g = exec->data;
	const bool keeps_rows = exec->failure != RAFT_ERROR || (sqlite3_errcode(exec->leader->conn) & 0xff) == SQLITE_CONSTRAINT;
	return keeps_rows && !took_too_much_memory(g, exec->failure) ? RAFT_OK : RAFT_ERROR;
}

bool client_refuses(struct gateway *g, struct handle *req)
{
	if (g->client.end.code == 0 || req->type < DQLITE_REQUEST_OPEN || req->type > DQLITE_REQUEST_QUERY_SQL) {
		return false;
	}
	failure(req, g->client.end.code, g->client.end.text);
	return true;
}

/* Other failures may have come after a commit, or after the rows that OR FAIL keeps. */
static bool was_ended(const struct gateway *g, int status)
{
	return g->client.end.code != 0 &&
	       (status == RAFT_CANCELED || status == RAFT_NOTLEADER ||
		(status == RAFT_ERROR && sqlite3_errcode(g->leader->conn) == SQLITE_INTERRUPT));
}

static bool was_aborted(const struct gateway *g, int status)
{
	return g->client.aborted_by != 0 && status == RAFT_CANCELED;
}

static bool had_other_schema(const struct gateway *g, int status)
{
	return g->client.mark.differs && status == RAFT_ERROR;
}

bool client_knows_failure(const struct gateway *g, int status)
{
	return was_ended(g, status) || was_aborted(g, status) || took_too_much_memory(g, status) || had_other_schema(g, status) ||
	       reader_was_refused(g, status) || status == RAFT_BUSY;
}

void client_warn_of_stop(struct gateway *g, const char *why)
{
	char client[CLIENT_NAME_SIZE * 2];
	char statement[CLIENT_STATEMENT_SIZE];
	client_describe(g, client, sizeof client);
	client_statement(g, statement);
	notices_add(&g->config->notices, NOTICE_WARNING, "A statement of %s was stopped, because %s: %s", client, why, statement);
}

static void report_memory(struct gateway *g, struct handle *req)
{
	const struct statement_run *run = &g->client.run;
	const int64_t megabytes = run->memory.exceeded_limit >> 20;
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text, "statements took more than %" PRId64 " MB (statement-memory)", megabytes);
	client_warn_of_stop(g, text);
	snprintf(text, sizeof text,
		 "the statement was stopped, because it and those beside it took more than %" PRId64 " MB of memory%s%s."
		 " Let it sort or change less at a time, or %s%s",
		 megabytes, run->first_error[0] != '\0' ? " while it was undone after this error: " : "", run->first_error,
		 g->config->limits.statement_memory_per_byte != 0 ? "raise the node's statement-memory, whose default follows its memory"
								  : "raise the node's statement-memory",
		 is_reader(g) ? ". Readers get at most half of it, and give way to the application" : "");
	failure(req, FAILURE_STATEMENT_MEMORY, text);
}

bool client_reports_failure(struct gateway *g, struct handle *req, int status)
{
	if (was_ended(g, status)) {
		failure(req, g->client.end.code, g->client.end.text);
	} else if (was_aborted(g, status)) {
		failure(req, g->client.aborted_by, "an earlier failure has rolled the transaction back. End it with ROLLBACK");
	} else if (took_too_much_memory(g, status)) {
		report_memory(g, req);
	} else if (had_other_schema(g, status)) {
		failure(req, SQLITE_SCHEMA, "the schema has changed");
	} else if (reader_was_refused(g, status)) {
		reader_report(g, req);
	} else {
		return temporary_file_report(g, req, status) || temporary_tables_report(g, req, status);
	}
	return true;
}
