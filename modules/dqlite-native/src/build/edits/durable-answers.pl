# No answer leaves the node before the pending commits on which it depends are durable (shared_commit.h).
#
# Before, the holder of the write lock was shown rows that a failover could still take back.
needs 'row-locks';
change 'src/leader.h', qr/(?=\tleader_close_cb close_cb; )/, "\tstruct tracer tracer;\n";
change 'src/leader.c', qr/\tqueue_init\(&l->queue\);\n\K/, "\tbtree_traces_open(conn, &l->tracer);\n";
change 'src/leader.c', qr/(?=\tleader->close_cb\(leader\);)/, "\ttrace_clear(&leader->tracer.own);\n";
change 'src/db.c', qr/(?=\tsqlite3_free\(db->filename\);\n\})/, "\ttraces_forget(&db->rows.traces, db->rows.traces.last_number);\n";
change 'src/leader.c', qr/(?=\t\t\tparking_before_run\(req\);)/, "\t\t\tshared_commit_before_run(req);\n";
change 'src/leader.c', qr/(?=\t\t\tif \(parking_repeats\(req\)\) \{)/, "\t\t\ttraces_end_statement(leader->conn);\n";

# A part of a large result
reveal 'src/gateway.c', 'query_work_done';
change 'src/gateway.c', qr/\tif \(rc == SQLITE_ROW\) \{\n\K/, "\t\tif (shared_commit_holds_rows(exec)) {\n\t\t\treturn;\n\t\t}\n";
1;
