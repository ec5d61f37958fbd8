# A prepared statement that was fast the last time runs on the thread that receives its request.
#
# Before, each statement was passed to a thread pool and back. These two thread switches cost more than a point select or an
# insert. If a query is slow for once, it is interrupted and repeated on the pool, so that it does not block the node.
change 'src/stmt.h', qr/sqlite3_stmt \*stmt;.*\n\K/, "\tuint64_t nanoseconds; /* taken by the last step of the statement, or 0 */\n";
change 'src/stmt.c', qr/\bs->stmt = NULL;\n\K/, "\ts->nanoseconds = 0;\n";
change 'src/gateway.h', qr/struct stmt__registry stmts;.*\n\K/, <<'C';
	struct stmt *query;             /* Prepared query being run, or NULL */
	bool handling;                  /* Whether a request has just arrived */
C
include 'src/gateway.c', 'quick_statements.h';
reveal 'src/gateway.c', 'exec_work';
reveal 'src/gateway.c', 'query_work';
change 'src/gateway.c', qr/\.work = \Kexec_work,\n\t\};\n/, <<'C';
timed_exec_work,
	};
	if (is_quick_exec(g, exec)) {
		return exec_work_done(&g->work, timed_exec_work(&g->work));
	}
C
change 'src/gateway.c', qr/\.work = \Kquery_work,\n\t\};\n/, <<'C';
timed_query_work,
	};
	int rc = try_quick_query(g, exec);
	if (rc != SQLITE_INTERRUPT) {
		return query_work_done(&g->work, rc);
	}
C
change 'src/gateway.c', qr/LOOKUP_STMT\(request\.stmt_id\);\n\tFAIL_IF_CHECKPOINTING;\n\K(?=\tstruct exec)/, "\tg->query = stmt;\n";
change 'src/gateway.c', qr/LOOKUP_STMT\(request\.stmt_id\);\n\tFAIL_IF_CHECKPOINTING;\n\tg->req = req;\n\K/, "\tg->query = stmt;\n";
change 'src/gateway.c', qr/req->work = \(pool_work_t\)\{\};\n\n\K(?=\tswitch \(type\))/, "\tg->query = NULL;\n\tg->handling = true;\n";
change 'src/gateway.c', qr/"unrecognized request type"\);\n\t\t\trc = 0;\n\t\}\n\K/, "\tg->handling = false;\n";
1;
