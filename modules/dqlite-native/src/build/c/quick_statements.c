#include "quick_statements.h"

#include <stdint.h>
#include <string.h>
#include <uv.h>

enum { QUICK_NANOSECONDS = 100 * 1000, QUICK_STEPS = 5000 };

/* Values of stmt.nanoseconds that are no time */
#define NOT_RUN_YET 0
#define NEVER_QUICK UINT64_MAX

static bool was_quick(const struct gateway *g)
{
	return g->handling && g->query != NULL && g->query->nanoseconds != NOT_RUN_YET &&
	       g->query->nanoseconds <= QUICK_NANOSECONDS;
}

/* BEGIN, or the end of a transaction that has written nothing */
static bool only_begins_or_ends(const struct exec *exec)
{
	return sqlite3_stmt_readonly(exec->stmt) && sqlite3_column_count(exec->stmt) == 0 &&
	       (exec->tail == NULL || exec->tail[0] == '\0') &&
	       sqlite3_txn_state(exec->leader->conn, NULL) != SQLITE_TXN_WRITE;
}

bool is_quick_exec(struct gateway *g, struct exec *exec)
{
	return was_quick(g) || (g->handling && only_begins_or_ends(exec));
}

/*
 * A write can't be interrupted without its transaction. So it is only quick if its program has no loop, because then it
 * always takes the same time. Loops over temporary tables do not count: their rows come from the text of the statement,
 * from another loop, or from a recursive query, which OpenPseudo reveals.
 */
static bool may_take_long(sqlite3 *conn, const char *sql)
{
	static const char loops[] = " Next Prev SorterNext VNext VUpdate RowSetRead OpenPseudo Count Clear Destroy"
				    " Vacuum Checkpoint AutoCommit Savepoint ";
	enum { ADDRESS, OPCODE, CURSOR };
	uint64_t temporary_cursors = 0;
	char *explain = sqlite3_mprintf("EXPLAIN %s", sql);
	sqlite3_stmt *program = NULL;
	bool found = explain == NULL || sqlite3_prepare_v2(conn, explain, -1, &program, NULL) != SQLITE_OK;
	while (!found && sqlite3_step(program) == SQLITE_ROW) {
		char opcode[32];
		sqlite3_snprintf(sizeof opcode, opcode, " %s ", sqlite3_column_text(program, OPCODE));
		int cursor = sqlite3_column_int(program, CURSOR);
		uint64_t bit = cursor >= 0 && cursor < 64 ? (uint64_t)1 << cursor : 0;
		if (sqlite3_column_int(program, ADDRESS) == 0) {
			temporary_cursors = 0; /* Each trigger has a program and cursors of its own. */
		}
		if (strcmp(opcode, " OpenEphemeral ") == 0) {
			temporary_cursors |= bit;
		}
		bool is_temporary = strcmp(opcode, " Next ") == 0 && (temporary_cursors & bit) != 0;
		found = strstr(loops, opcode) != NULL && !is_temporary;
	}
	sqlite3_finalize(program);
	sqlite3_free(explain);
	return found;
}

int timed_exec_work(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	struct gateway *g = exec->data;
	struct stmt *prepared = g->query;
	if (prepared != NULL && prepared->nanoseconds == NOT_RUN_YET &&
	    may_take_long(g->leader->conn, sqlite3_sql(exec->stmt))) {
		prepared->nanoseconds = NEVER_QUICK;
	}
	uint64_t start = uv_hrtime();
	int rv = exec_work(work);
	if (prepared != NULL && prepared->nanoseconds != NEVER_QUICK) {
		prepared->nanoseconds = uv_hrtime() - start;
	}
	return rv;
}

int timed_query_work(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	struct gateway *g = exec->data;
	uint64_t start = uv_hrtime();
	int rv = query_work(work);
	if (g->query != NULL) {
		g->query->nanoseconds = uv_hrtime() - start;
	}
	return rv;
}

static int break_off(void *unused)
{
	(void)unused;
	return 1;
}

int try_quick_query(struct gateway *g, struct exec *exec)
{
	if (!was_quick(g) || !sqlite3_stmt_readonly(exec->stmt)) {
		return SQLITE_INTERRUPT;
	}
	const size_t offset = g->req->buffer->offset;
	sqlite3_progress_handler(g->leader->conn, QUICK_STEPS, break_off, NULL);
	int rv = timed_query_work(&g->work);
	sqlite3_progress_handler(g->leader->conn, 0, NULL, NULL);
	if (rv == SQLITE_INTERRUPT) {
		sqlite3_reset(exec->stmt);
		g->req->buffer->offset = offset;
	}
	return rv;
}
