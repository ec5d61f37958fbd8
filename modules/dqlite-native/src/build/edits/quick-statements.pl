# A simple prepared statement that was fast the last time runs on the thread that receives its request.
#
# Before, each statement was passed to another thread and back. These two thread switches cost more than a point select or an
# insert. A query that is slow for once or meets a large value, and any statement that must be compiled again, is repeated on
# another thread, so that it does not block the node.
needs 'watched-clients';
include 'src/stmt.h', 'hooks/statements/statement_pace.h';
change 'src/stmt.h', qr/sqlite3_stmt \*stmt;.*\n\K/, "\tstruct statement_pace pace;\n";
change 'src/stmt.c', qr/\bs->stmt = NULL;\n\K/, "\ts->pace = (struct statement_pace){ 0 };\n";
change 'src/gateway.h', qr/struct stmt__registry stmts;.*\n\K/, <<'C';
	struct stmt *query;             /* Prepared query being run, or NULL */
	bool handling;                  /* Whether a request has just arrived */
	size_t request_size;
	uint64_t transaction_nanoseconds;
C
include 'src/vfs.c', 'hooks/statements/statement_run.h';
change 'src/vfs.c', qr/(?=\tif \(action == SQLITE_ATTACH\))/, "\tif (statement_run_refuses_compilation()) {\n\t\treturn SQLITE_DENY;\n\t}\n";
include 'src/gateway.c', 'hooks/statements/quick_statements.h';
reveal 'src/gateway.c', 'exec_work';
reveal 'src/gateway.c', 'query_work';
change 'src/gateway.c', qr/\.work = \Kexec_work,\n\t\};\n/, <<'C';
timed_exec_work,
	};
	if (try_quick_exec(g, exec)) {
		return exec_work_done(&g->work, RAFT_OK);
	}
C
change 'src/gateway.c', qr/\.work = \Kquery_work,\n\t\};\n/, <<'C';
timed_query_work,
	};
	int rc;
	if (try_quick_query(g, exec, &rc)) {
		return query_work_done(&g->work, rc);
	}
C
change 'src/gateway.c', qr/LOOKUP_STMT\(request\.stmt_id\);\n\tFAIL_IF_CHECKPOINTING;\n\K(?=\tstruct exec)/, "\tg->query = stmt;\n";
change 'src/gateway.c', qr/LOOKUP_STMT\(request\.stmt_id\);\n\tFAIL_IF_CHECKPOINTING;\n\tg->req = req;\n\K/, "\tg->query = stmt;\n";
change 'src/gateway.c', qr/req->work = \(pool_work_t\)\{\};\n\n\K(?=\tswitch \(type\))/,
	"\tg->query = NULL;\n\tg->handling = true;\n\tg->request_size = req->cursor.cap;\n";
change 'src/gateway.c', qr/"unrecognized request type"\);\n\t\t\trc = 0;\n\t\}\n\K/, "\tg->handling = false;\n";
1;
