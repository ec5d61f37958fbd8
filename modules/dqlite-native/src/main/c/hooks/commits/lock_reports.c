#include "lock_reports.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "hooks/clients/responses.h"
#include "hooks/node/node_limits.h"
#include "rows/detached.h"
#include "src/gateway.h"
#include "src/utils.h"

static bool waits_for_key(const struct leader *waiter, struct lock_cause cause)
{
	return waiter == cause.blocked && waiter->parking.rows.wait.kind == WAITS_FOR_KEY;
}

/* Returns 0 unless it waits for a table. A holder that runs a statement can't be asked for its own. */
static uint32_t awaited_table(const struct leader *waiter, struct lock_cause cause)
{
	const struct row_writer *rows = &waiter->parking.rows;
	if (waiter != cause.blocked) {
		return 0;
	}
	if (IN(rows->wait.kind, WAITS_FOR_GUARD, WAITS_FOR_USERS)) {
		return rows->wait.root;
	}
	if (!cause.holder->parking.rows.is_parked && cause.holder->exec != NULL) {
		return 0;
	}
	const uint32_t wanted = rows->wait.kind == WAITS_FOR_TABLES ? detached_table_in_the_way(&cause.holder->parking.rows, rows) : 0;
	return wanted != 0 ? wanted : lock_queue_contested_table(cause.holder, waiter);
}

static void describe_wait(char text[CLIENT_TEXT_SIZE], const struct leader *waiter, struct lock_cause cause)
{
	const struct leader *holder = cause.holder;
	char client[CLIENT_NAME_SIZE * 2];
	char statement[CLIENT_STATEMENT_SIZE];
	client_describe(holder->data, client, sizeof client);
	client_statement(holder->data, statement);
	const uint64_t waited = milliseconds_since(waiter->parking.arrived_ns);
	const uint64_t held = milliseconds_since(holder->parking.opened_ns);
	const bool is_key = waits_for_key(waiter, cause);
	const uint32_t root = is_key ? waiter->parking.rows.wait.root : awaited_table(waiter, cause);
	if (is_key || root != 0) {
		const char *table = root > ROOT_OF_SCHEMA ? btree_rows_table(waiter->conn, root) : "";
		const char *part = root == 0 ? "an advisory lock" : root == ROOT_OF_SCHEMA ? "the definitions" : is_key ? "a row of " : "all rows of ";
		snprintf(text, CLIENT_TEXT_SIZE, "waited %" PRIu64 " ms for %s%.100s, which %s has held for %" PRIu64 " ms. Its last statement: %s", waited,
			 part, table != NULL ? table : "a table", client, held, statement);
		return;
	}
	const char *reason = cause.blocked != waiter					     ? "behind an earlier statement that needs it, and rows are locked by"
			     : holder->parking.is_exclusive || parking_guards_tables(holder) ? "which is locked by"
											     : "in which rows are locked by";
	snprintf(text, CLIENT_TEXT_SIZE, "waited %" PRIu64 " ms for the whole database, %s %s for %" PRIu64 " ms. Its last statement: %s", waited, reason,
		 client, held, statement);
}

static const char *remedy_for_size(struct lock_cause cause)
{
	const bool is_cause = cause.holder != NULL && (cause.holder->parking.rows.is_too_large || cause.blocked->parking.rows.is_too_large);
	return is_cause ? ". A transaction has changed too much for row locks: commit it in parts, or raise node.memory" : "";
}

bool lock_reports_describe(struct leader *waiter, char *text)
{
	const struct lock_cause cause = client_is_waiting(waiter->data) ? lock_queue_find_cause(waiter) : (struct lock_cause){ 0 };
	if (cause.holder != NULL) {
		describe_wait(text, waiter, cause);
	}
	return cause.holder != NULL;
}

bool lock_reports_answer(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_BUSY) {
		return false;
	}
	const int refusal = g->leader->parking.refusal;
	if (refusal == FAILURE_LOST_RESERVATION) {
		failure(req, refusal, "the outer transaction of this write (REQUIRES_NEW) has lost its locks, so nothing was executed. Repeat the outer transaction");
		return true;
	}
	if (refusal == FAILURE_LONG_WRITE) {
		failure(req, refusal, "the statement has kept other writers waiting, and was undone. Repeat it in a transaction");
		return true;
	}
	struct lock_cause cause = lock_queue_find_cause(g->leader);
	const bool is_of_rows = cause.holder != NULL && (waits_for_key(g->leader, cause) || awaited_table(g->leader, cause) != 0);
	const int busy = is_of_rows ? FAILURE_ROW_BUSY : SQLITE_BUSY;
	char text[CLIENT_TEXT_SIZE];
	if (cause.holder == NULL) {
		write_lock_describe(g->leader->db, text, sizeof text);
		cause.holder = g->leader->db->active_leader;
	} else {
		describe_wait(text, g->leader, cause);
	}
	const size_t length = strlen(text);
	snprintf(text + length, sizeof text - length, "%s",
		 refusal == FAILURE_LOST_WRITER ? ". That is a deadlock with an import or a migration, which goes on" : remedy_for_size(cause));
	failure(req, refusal != 0 ? refusal : busy, text);
	return true;
}
