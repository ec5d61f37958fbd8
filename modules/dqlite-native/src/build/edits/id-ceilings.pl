# No ID of AUTOINCREMENT is given twice, also after a rollback or by another leader (id_ceilings.h).
#
# Before, the counter was lost with an open transaction, although its client knew the ID.
needs 'durable-answers';
needs 'rescued-data';
change 'src/protocol.h', qr/\tDQLITE_REQUEST_ROW_LOCKS = 112,\n\K/, "\tDQLITE_REQUEST_RETURN_IDS = 113,\n";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/, "#define REQUEST_RETURN_IDS(X, ...) X(uint64, unused, ##__VA_ARGS__)\n";
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, "\tX(return_ids, RETURN_IDS, __VA_ARGS__)               \\\n";

include 'src/config.h', 'hooks/commits/id_ceilings.h';
change 'src/config.h', qr/(?=\tstruct memory_budget memory_budget;)/, "\tstruct id_ceilings id_ceilings;\n";
change 'src/config.c', qr/(?=\treceipts_close\(&c->receipts\);)/, "\tgiven_ids_close(&c->id_ceilings.ids);\n";
change 'src/server.c', qr/(?=\tdata_rescue_prepare\(d\);)/, "\tid_ceilings_stop(d);\n";
change 'src/db.c', qr/(?=\ttraces_forget\(&db->rows\.traces)/, "\tid_ceilings_forget(db);\n";

include 'src/leader.h', 'hooks/commits/id_ceilings.h';
change 'src/leader.h', qr/(?=\tleader_close_cb close_cb; )/, "\tstruct id_client ids;\n";
change 'src/leader.c', qr/(?=\tqueue_init\(&l->queue\);\n)/, <<'C';
	rc = id_ceilings_open(l);
	if (rc != SQLITE_OK) {
		sqlite3_close(conn);
		return rc;
	}
C
change 'src/leader.c', qr/(?=\tparking_close\(leader\);)/, "\tid_writer_close(&leader->ids.writer);\n";

# Around a statement
change 'src/leader.c', qr/(?=\t\t\tif \(req->status != 0\) \{\n[^}]*\}\n\n\t\t\tleader_trace\(leader, "executing query"\);)/,
	"\t\t\tif (req->status == 0) {\n\t\t\t\treq->status = id_ceilings_before_run(req);\n\t\t\t}\n";
change 'src/leader.c', qr/\t\t\tif \(parking_repeats\(req\)\) \{\n\K/, "\t\t\t\tid_writer_undo_statement(&leader->ids.writer);\n";
change 'src/leader.c', qr/(?=\t\t\tsm_fini\(&req->sm\);)/, "\t\t\tif (id_ceilings_hold_answer(req, exec_tick)) {\n\t\t\t\tsuspend;\n\t\t\t}\n";
change 'src/gateway.c', 'if (shared_commit_holds_rows(exec))', 'if (shared_commit_holds_rows(exec) || id_ceilings_hold_rows(exec))';
1;
