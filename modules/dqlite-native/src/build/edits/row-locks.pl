# A transaction that asks for row locks is parked between its statements, so that others can write.
#
# Before, one that waited for another service kept the write lock, and every other writer waited with it.
needs 'reserved-lock';
needs 'generations';
change 'src/protocol.h', qr/\tDQLITE_REQUEST_RESERVE = 105,\n\K/, "\tDQLITE_REQUEST_ROW_LOCKS = 112,\n";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/,
	"#define REQUEST_ROW_LOCKS(X, ...) X(uint64, mode, ##__VA_ARGS__) X(uint64, wait, ##__VA_ARGS__) X(uint64, outer, ##__VA_ARGS__)\n";
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, "\tX(row_locks, ROW_LOCKS, __VA_ARGS__)                 \\\n";

include 'src/leader.h', 'hooks/commits/parking.h';
change 'src/leader.h', qr/(?=\tleader_close_cb close_cb; )/, "\tstruct parking parking;\n";
change 'src/leader.h', qr/(?=\texec_work_cb work_cb;)/, "\tstruct queue_place place;\n";
include 'src/config.h', 'rows/row_locks.h';
change 'src/config.h', qr/(?=\tstruct memory_budget memory_budget;)/, "\tstruct row_budget row_budget;\n";
include 'src/db.h', 'hooks/commits/overtaking.h';
change 'src/db.h', qr/(?=\tqueue pending_queue; )/, "\tstruct row_locks rows;\n\tstruct long_transactions long_transactions;\n";
change 'src/db.c', qr/\tqueue_init\(&db->pending_queue\);\n\K/, "\trow_locks_init(&db->rows, &config->row_budget, \"vc_dqlite_event\");\n";
change 'src/db.c', qr/(?=\t\*out = conn;)/, <<'C';
	rv = btree_rows_add_functions(conn);
	if (rv != SQLITE_OK) {
		sqlite3_close(conn);
		return rv;
	}
C
change 'src/leader.c', qr/\tleader->db->leaders--;\n\K/, "\tparking_close(leader);\n";

# Who gets the lock. A parked transaction needs it for each statement.
change 'src/leader.c', qr/(?=\t\t\tif \(sqlite3_stmt_readonly\(req->stmt\)\) \{)/, "\t\t\tlock_queue_arrive(req);\n";
change 'src/leader.c', 'if (sqlite3_stmt_readonly(req->stmt))', 'if (!parking_needs_lock(req))';
change 'src/leader.c', 'if (reservation_is_lost(leader))', 'if (reservation_is_lost(leader) || lock_queue_refuses(req))';
change 'src/leader.c', 'reservation_admits(leader))', 'reservation_admits(leader) && lock_queue_admits(req))';
change 'src/leader.c', 'client_lock_wait(leader)', 'lock_queue_timeout(req)';
change 'src/leader.c', qr/\t\t\texec_enqueue\(db, req\);\n(?=\t\t\twrite_lock_wait_begins)/, "\t\t\tlock_queue_enter(req);\n";
change 'src/leader.c', qr/\t\t\tsm_move\(&req->sm, EXEC_WAITING_QUEUE\);\n\t\t\t\Ksuspend;/,
	'return parking_offer_lock(db, ((struct gateway *)leader->data)->handling);';
change 'src/leader.c', qr/(?=\tleader_exec_result\(req, RAFT_BUSY\);)/, "\tif (lock_queue_goes_on(req, exec_timer_cb)) {\n\t\treturn;\n\t}\n";
change 'src/leader.c', qr/(?=\tqueue \*item = lock_queue_first\(db\);)/, "\tparking_free_lock(db);\n";
change 'src/leader.c', qr/(?=\t\t\tif \(!exec_needs_barrier\(leader\)\) \{\n\t\t\t\tsm_move\(&req->sm, EXEC_RUN_BARRIER\))/, "\t\t\tdetaching_take_tables(leader);\n";

# A statement that has met the row of another one waits, and runs again.
change 'src/leader.c', qr/\tS\(RUNNING, +\K(?=A\(WAITING_APPLY\))/, 'A(PREPARED)|';
change 'src/leader.c', qr/\t\t\tsm_move\(&req->sm, EXEC_RUNNING\);\n\K/, "\t\t\tparking_before_run(req);\n";
change 'src/leader.c', qr/(?=\t\t\treq->failure = req->status;\n\t\t\tswitch)/,
	"\t\t\tif (parking_repeats(req)) {\n\t\t\t\tsm_move(&req->sm, EXEC_PREPARED);\n\t\t\t\tcontinue;\n\t\t\t}\n";
change 'src/gateway.c', qr/(?=\t\t\/\* If the statement is still running, do not resume the)/, <<'C';
		if (private_query_replaces_rows(exec->leader)) {
			return leader_exec_resume(exec);
		}
		exec->leader->parking.has_sent_rows = true;
C

# The temporary tables of a parked transaction stay in their transaction.
change 'src/leader.c', qr/\t\t\t\tif \(\K(?=sqlite3_txn_state\(leader->conn, NULL\) != SQLITE_TXN_WRITE\) \{)/, 'leader->parking.rows.is_parked || ';
change 'src/leader.c', qr/POST\(\K(?=sqlite3_txn_state)/, 'leader->parking.rows.is_parked || ';
include 'src/gateway.c', 'hooks/commits/lock_reports.h';
change 'src/gateway.c', qr/\tif \(reservation_report\(g, req, raft_rc\) \|\| \K/, 'lock_reports_answer(g, req, raft_rc) || ';
1;
