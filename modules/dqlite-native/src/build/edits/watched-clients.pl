# A node knows what its clients do, and ends what harms the others.
#
# Before, a statement ran on after its client had gone, and nothing limited its memory. A silent client kept the write lock, and a
# forgotten reader let the write-ahead log grow without end.
needs 'node-limits';
needs 'ended-statements';
needs 'read-statements';
include 'src/config.h', 'hooks/statements/statement_memory.h';
include 'src/config.h', 'hooks/commits/write_lock.h';
change 'src/config.h', qr/\tstruct notices notices;\n\K/, "\tstruct memory_budget memory_budget;\n\tstruct lock_meters lock_meters;\n";
include 'src/server.h', 'hooks/node/node_watch.h';
change 'src/server.h', qr/(?=\tint raft_state; )/, "\tstruct node_watch watch;\n";
change 'src/server.c', qr/\td->raft\.data = d;\n\K/, "\tnode_watch_start(d);\n";
change 'src/server.c', qr/(?=\tuv_close\(\(struct uv_handle_s \*\)&s->stop,)/, "\tnode_watch_close(s);\n";
include 'src/vfs.c', 'hooks/statements/statement_memory.h';
change 'src/vfs.c', qr/\tf->page = \Ksqlite3_malloc64/, 'memory_without_account';

# What a client does
include 'src/gateway.h', 'hooks/clients/client.h';
change 'src/gateway.h', qr/\tuint64_t client_id;\n\K/, "\tstruct client client;\n";
change 'src/conn.c', qr/\tgateway__init\(&c->gateway, .*\n\K/, "\tclient_connected(c);\n";
change 'src/gateway.c', qr/\tg->leader->data = g;\n\K/, "\tclient_opened(g);\n";
change 'src/conn.c', qr/(?=\tc->response\.type = type;)/, "\tclient_responds(&c->gateway, status);\n";
change 'src/gateway.c', qr/\t\*finished = false;\n\K/, "\tg->client.active_at = client_now(g);\n";
change 'src/leader.c', qr/\t\t\tleader->exec = req;\n\t\t\tif \(\Kleader_closing\(leader\)/, '!client_statement_begins(req)';
change 'src/leader.c', qr/\t\t\tleader->pending--;\n\K/, "\t\t\tclient_statement_ended(leader);\n";
change 'src/leader.c', qr/sqlite3_progress_handler\(req->leader->conn, 0, NULL, NULL\)/, 'statement_run_watch(leader->conn)';
change 'src/leader.c', qr/(?=\t\t\tfile_set_reading\()/,
	"\t\t\t((struct gateway *)leader->data)->client.run.holds_write_lock = db->active_leader == leader;\n";

# Who holds the write lock, and who waits for it
change 'src/db.h', qr/(?=\tqueue pending_queue; )/, "\tstruct write_lock lock;\n";
change 'src/leader.c', qr/leader->db->active_leader = NULL/, 'write_lock_give(leader->db, NULL)';
change 'src/leader.c', qr/\t\t\t\t\t\Kdb->active_leader = NULL/, 'write_lock_give(db, NULL)';
change 'src/leader.c', qr/db->active_leader = leader(?=;)/, 'write_lock_give(db, leader)';
change 'src/leader.c', qr/^\t\t\Kdb->active_leader = req->leader/m, 'write_lock_give(db, req->leader)';
change 'src/leader.c', qr/^\t\t\t\t\Kdb->active_leader = req->leader/m, 'write_lock_give(db, req->leader)';
change 'src/leader.c', qr/db->config->busy_timeout/, 'client_lock_wait(leader)';
change 'src/leader.c', qr/\t\t\texec_enqueue\(db, req\);\n\K/, "\t\t\twrite_lock_wait_begins(leader);\n";
change 'src/leader.c', qr/\t\t\traft_timer_stop\(.*\n\K/, "\t\t\twrite_lock_wait_ends(leader, req->status);\n";

# The end of a statement or connection
change 'src/leader.c', qr/(?=\tif \(is_db_full\(req->leader->conn)/, <<'C';
	const int refusal = client_refuses_commit(req);
	if (refusal != RAFT_OK) {
		return refusal;
	}
C
change 'src/gateway.c', qr/\treq->cb = cb;\n\K/, "\tif (client_refuses(g, req)) {\n\t\treturn 0;\n\t}\n";
change 'src/gateway.c', qr/\tif \(raft_rc == RAFT_BUSY\) \{\n.*\n/, "\tif (client_reports_failure(g, req, raft_rc)) {\n\t\treturn;\n";
change 'src/gateway.c', qr/bool tail = exec->stmt != NULL && exec->tail != NULL\K/, ' && !client_knows_failure(g, status)';
include 'src/gateway.c', 'hooks/clients/responses.h';
reveal 'src/gateway.c', 'failure';
1;
