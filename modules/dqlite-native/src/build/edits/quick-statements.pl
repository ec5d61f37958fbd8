# A prepared statement that was fast the last time runs on the thread that receives its request.
#
# Before, each statement was passed to a thread pool and back. These two thread switches cost more than a point select or an
# insert. If a query is slow for once, it is interrupted and repeated on the pool, so that it does not block the node. A write
# can't be interrupted without its transaction. Therefore, only writes without a loop in their program run this way, because they
# always take the same time. Loops over temporary tables do not count: their rows come from the text of the statement, from another
# loop, or from a recursive query, which OpenPseudo reveals. Statements only run this way while a request of the same connection is
# handled: raft must not be called from its own callbacks, because that changes its state unexpectedly.
change 'src/stmt.h', qr/sqlite3_stmt \*stmt;.*\n\K/, "\tuint64_t nanoseconds; /* taken by the last step of the statement, or 0 */\n";
change 'src/stmt.c', qr/\bs->stmt = NULL;\n\K/, "\ts->nanoseconds = 0;\n";
change 'src/gateway.h', qr/struct stmt__registry stmts;.*\n\K/, "\tstruct stmt *query;             /* Prepared query being run, or NULL */\n\tbool handling;                  /* Whether a request has just arrived */\n";
change 'src/gateway.c', qr/#include <sqlite3.h>\n\K/, "#include <uv.h>\n";
change 'src/gateway.c', qr/(?=static void handle_exec_work_cb\()/, <<'END';
enum { QUICK_NANOSECONDS = 100 * 1000, QUICK_STEPS = 5000 };
static bool was_quick(struct gateway *g)
{
	return g->handling && g->query != NULL && g->query->nanoseconds != 0 && g->query->nanoseconds <= QUICK_NANOSECONDS;
}
/* BEGIN, or the end of a transaction that has written nothing */
static bool only_begins_or_ends(struct exec *exec)
{
	return sqlite3_stmt_readonly(exec->stmt) && sqlite3_column_count(exec->stmt) == 0 &&
		(exec->tail == NULL || exec->tail[0] == 0) && sqlite3_txn_state(exec->leader->conn, NULL) != SQLITE_TXN_WRITE;
}
static bool may_take_long(sqlite3 *conn, const char *sql)
{
	static const char *const loops = " Next Prev SorterNext VNext VUpdate RowSetRead OpenPseudo Count Clear Destroy Vacuum Checkpoint AutoCommit Savepoint ";
	uint64_t temporary = 0;
	char *explain = sqlite3_mprintf("EXPLAIN %s", sql);
	sqlite3_stmt *stmt = NULL;
	bool found = explain == NULL || sqlite3_prepare_v2(conn, explain, -1, &stmt, NULL) != SQLITE_OK;
	while (!found && sqlite3_step(stmt) == SQLITE_ROW) {
		char name[32];
		sqlite3_snprintf(sizeof name, name, " %s ", sqlite3_column_text(stmt, 1));
		int cursor = sqlite3_column_int(stmt, 2);
		uint64_t bit = cursor >= 0 && cursor < 64 ? (uint64_t)1 << cursor : 0;
		if (sqlite3_column_int(stmt, 0) == 0) {
			temporary = 0; /* Each trigger has a program and cursors of its own */
		}
		if (strcmp(name, " OpenEphemeral ") == 0) {
			temporary |= bit;
		}
		found = strstr(loops, name) != NULL && !(strcmp(name, " Next ") == 0 && (temporary & bit) != 0);
	}
	sqlite3_finalize(stmt);
	sqlite3_free(explain);
	return found;
}
static int timed_exec_work(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	struct gateway *g = exec->data;
	if (g->query != NULL && g->query->nanoseconds == 0 && may_take_long(g->leader->conn, sqlite3_sql(exec->stmt))) {
		g->query->nanoseconds = UINT64_MAX;
	}
	uint64_t start = uv_hrtime();
	int rc = exec_work(work);
	if (g->query != NULL && g->query->nanoseconds != UINT64_MAX) {
		g->query->nanoseconds = uv_hrtime() - start;
	}
	return rc;
}
END
change 'src/gateway.c', qr/\.work = \Kexec_work,\n\t\};\n/, <<'END';
timed_exec_work,
	};
	if (was_quick(g) || (g->handling && only_begins_or_ends(exec))) {
		return exec_work_done(&g->work, timed_exec_work(&g->work));
	}
END
change 'src/gateway.c', qr/LOOKUP_STMT\(request\.stmt_id\);\n\tFAIL_IF_CHECKPOINTING;\n\K(?=\tstruct exec)/, "\tg->query = stmt;\n";
change 'src/gateway.c', qr/(?=static void query_work_done\()/, <<'END';

static int timed_query_work(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	struct gateway *g = exec->data;
	uint64_t start = uv_hrtime();
	int rc = query_work(work);
	if (g->query != NULL) {
		g->query->nanoseconds = uv_hrtime() - start;
	}
	return rc;
}

static int break_off(void *unused)
{
	(void)unused;
	return 1;
}

/* Returns SQLITE_INTERRUPT if the query is to be run by the pool. */
static int quick_query_work(struct gateway *g, struct exec *exec)
{
	if (!was_quick(g) || !sqlite3_stmt_readonly(exec->stmt)) {
		return SQLITE_INTERRUPT;
	}
	size_t offset = g->req->buffer->offset;
	sqlite3_progress_handler(g->leader->conn, QUICK_STEPS, break_off, NULL);
	int rc = timed_query_work(&g->work);
	sqlite3_progress_handler(g->leader->conn, 0, NULL, NULL);
	if (rc == SQLITE_INTERRUPT) {
		sqlite3_reset(exec->stmt);
		g->req->buffer->offset = offset;
	}
	return rc;
}

END
change 'src/gateway.c', qr/\.work = \Kquery_work,\n\t\};\n/, <<'END';
timed_query_work,
	};
	int rc = quick_query_work(g, exec);
	if (rc != SQLITE_INTERRUPT) {
		return query_work_done(&g->work, rc);
	}
END
change 'src/gateway.c', qr/LOOKUP_STMT\(request\.stmt_id\);\n\tFAIL_IF_CHECKPOINTING;\n\tg->req = req;\n\K/, "\tg->query = stmt;\n";
change 'src/gateway.c', qr/req->work = \(pool_work_t\)\{\};\n\n\K(?=\tswitch \(type\))/, "\tg->query = NULL;\n\tg->handling = true;\n";
change 'src/gateway.c', qr/"unrecognized request type"\);\n\t\t\trc = 0;\n\t\}\n\K/, "\tg->handling = false;\n";
1;
