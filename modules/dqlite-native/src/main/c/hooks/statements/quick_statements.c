#include "quick_statements.h"

#include <stdint.h>

#include "cold_reads.h"
#include "simple_programs.h"
#include "statement_text.h"

enum {
	QUICK_NANOSECONDS = 100 * 1000,
	/* of a request, and of a value that a query reads or computes */
	QUICK_BYTES = 64 * 1024,
	/* of all statements of a transaction, for its commit */
	QUICK_TRANSACTION_NANOSECONDS = 1000 * 1000,
	/* that run one after the other, before the loop attends to something else */
	MOST_IN_A_ROW = 16,
};

static bool is_simple(const struct gateway *g)
{
	return g->query != NULL && (g->query->pace.program == PROGRAM_SIMPLE || g->query->pace.program == PROGRAM_SEARCHES);
}

/*
 * A query that searches gets no value that is larger than a page. The limit can't be lower: SQLite does not check each value that it reads
 * from a single page, and substr() would cut it.
 */
static int most_bytes(const struct gateway *g)
{
	return g->query->pace.program == PROGRAM_SEARCHES ? (int)g->config->vfs.page_size : QUICK_BYTES;
}

static bool is_quick(const struct gateway *g)
{
	return g->handling && is_simple(g) && g->query->pace.was_quick && g->request_size <= (size_t)most_bytes(g);
}

static bool is_writing(const struct gateway *g)
{
	return sqlite3_txn_state(g->leader->conn, NULL) == SQLITE_TXN_WRITE;
}

/* BEGIN, the end of a transaction that has written nothing, or the commit of one that has written little */
static bool only_begins_or_ends(const struct gateway *g, const struct exec *exec)
{
	return sqlite3_column_count(exec->stmt) == 0 && (exec->tail == NULL || exec->tail[0] == '\0') &&
	       (!is_writing(g) ||
		(g->transaction_nanoseconds < QUICK_TRANSACTION_NANOSECONDS && text_begins_with(g->client.statement, "COMMIT")));
}

/* Other than simple programs may leave work for the commit, as a full-text index does. */
static void add_to_transaction(struct gateway *g, uint64_t nanoseconds)
{
	g->transaction_nanoseconds += is_simple(g) ? nanoseconds : QUICK_TRANSACTION_NANOSECONDS;
}

static void record(struct stmt *prepared, bool was_quick)
{
	const int compilations = sqlite3_stmt_status(prepared->stmt, SQLITE_STMTSTATUS_REPREPARE, 0);
	if (compilations == prepared->pace.compilations) {
		prepared->pace.was_quick = was_quick;
	} else {
		prepared->pace = (struct statement_pace){ .compilations = compilations };
	}
}

/* The work for a query returns a code of SQLite. That for a write leaves its failure in the statement. */
static int refuse(struct gateway *g, raft_io_async_work_fn work, int code)
{
	g->client.run.broken_off = false;
	if (work != exec_work) {
		return code;
	}
	leader_exec_result(g->work.data, RAFT_ERROR);
	return RAFT_OK;
}

/* Unlike a query, it can't be broken off. */
static int put_back(struct gateway *g, enum run_place place)
{
	if (!parking_puts_back(g)) {
		return SQLITE_OK;
	}
	statement_run_enter(g, place == ON_THREAD ? ON_THREAD : WRITE_ON_LOOP);
	const int rv = parking_put_back(g);
	statement_run_leave(g);
	return rv;
}

/* The changes of a parked transaction take about as long as they did at first. */
static bool puts_back_slowly(const struct gateway *g)
{
	return parking_puts_back_slowly(g, g->transaction_nanoseconds >= QUICK_TRANSACTION_NANOSECONDS || cold_reads_are_recent());
}

static int run(struct gateway *g, raft_io_async_work_fn work, enum run_place place)
{
	sqlite3_stmt *stmt = ((struct exec *)g->work.data)->stmt;
	int refusal = put_back(g, place);
	if (refusal == SQLITE_OK) {
		refusal = schema_mark_check(g, work != exec_work && sqlite3_stmt_readonly(stmt) && sqlite3_column_count(stmt) > 0);
	}
	if (refusal != SQLITE_OK) {
		return refuse(g, work, refusal);
	}
	if (!is_writing(g)) {
		g->transaction_nanoseconds = 0;
	}
	statement_run_enter(g, place);
	const int rv = work(&g->work);
	const uint64_t nanoseconds = statement_run_leave(g);
	if (g->query != NULL) {
		record(g->query, nanoseconds <= QUICK_NANOSECONDS && !g->client.run.broken_off);
	}
	add_to_transaction(g, nanoseconds);
	return rv;
}

/* This compiles the text again, for a schema that may have changed. So it has the limits of the statement. */
static void examine(struct gateway *g)
{
	struct stmt *prepared = g->query;
	if (prepared != NULL && prepared->pace.program == PROGRAM_UNKNOWN && prepared->pace.was_quick &&
	    !sqlite3_stmt_busy(prepared->stmt)) {
		statement_run_enter(g, ON_THREAD);
		prepared->pace.program = program_examine(prepared->stmt);
		statement_run_leave(g);
	}
}

int timed_exec_work(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	struct gateway *g = exec->data;
	examine(g);
	return run(g, exec_work, ON_THREAD);
}

/* If a row could not be read, the statement is still running, and a reset would commit what it has written. */
static int query_or_roll_back(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	const int rv = query_work(work);
	if (rv == SQLITE_NOMEM && sqlite3_stmt_busy(exec->stmt)) {
		sqlite3_interrupt(exec->leader->conn);
		sqlite3_step(exec->stmt);
	}
	return rv;
}

int timed_query_work(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	struct gateway *g = exec->data;
	examine(g);
	return run(g, query_or_roll_back, ON_THREAD);
}

static bool is_quick_write(const struct gateway *g)
{
	return is_quick(g) && !cold_reads_are_recent();
}

/* A write is only broken off if it is to be compiled again, so before it has begun. Its parameters stay bound. */
bool try_quick_exec(struct gateway *g, struct exec *exec)
{
	/* A query that is sent as a write could loop. */
	const bool quick = sqlite3_stmt_readonly(exec->stmt) ? g->handling && only_begins_or_ends(g, exec) : is_quick_write(g);
	if (!quick || puts_back_slowly(g)) {
		return false;
	}
	run(g, exec_work, WRITE_ON_LOOP);
	if (g->client.run.broken_off) {
		sqlite3_reset(exec->stmt);
		exec->status = RAFT_OK;
		return false;
	}
	return true;
}

bool try_quick_query(struct gateway *g, struct exec *exec, int *result)
{
	const bool writes = !sqlite3_stmt_readonly(exec->stmt);
	if ((writes ? !is_quick_write(g) : !is_quick(g)) || puts_back_slowly(g)) {
		return false;
	}
	sqlite3 *conn = exec->leader->conn;
	const size_t offset = g->req->buffer->offset;
	/* A write can't be repeated, so it keeps its limit. */
	const int longest = sqlite3_limit(conn, SQLITE_LIMIT_LENGTH, writes ? -1 : most_bytes(g));
	const bool searches = g->query->pace.program == PROGRAM_SEARCHES;
	if (searches) {
		statement_run_watch_closely(conn);
	}
	*result = run(g, query_or_roll_back, writes ? WRITE_ON_LOOP : QUERY_ON_LOOP);
	if (searches) {
		statement_run_watch(conn);
	}
	sqlite3_limit(conn, SQLITE_LIMIT_LENGTH, longest);
	if (g->client.run.broken_off || (*result == SQLITE_TOOBIG && !writes)) {
		sqlite3_reset(exec->stmt);
		g->req->buffer->offset = offset;
		g->query->pace.was_quick = false;
		return false;
	}
	return true;
}

void resume_as_if_new(struct exec *exec, void (*resume)(struct exec *exec))
{
	static _Thread_local unsigned depth;
	struct gateway *g = exec->data;
	g->handling = ++depth <= MOST_IN_A_ROW;
	resume(exec);
	g->handling = false;
	depth--;
}
