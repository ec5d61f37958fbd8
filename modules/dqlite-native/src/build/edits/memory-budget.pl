# The limits of statements, transactions, requests and backups follow the memory of the smallest member.
#
# Before, they were the same in any container, and each connection kept the memory of its largest request and response.
needs 'leases';
needs 'transaction-size';
include 'src/config.h', 'hooks/node/workspace.h';
change 'src/config.h', qr/(?=\tstruct memory_budget memory_budget;)/, "\tstruct workspace workspace;\n";

# The memory of the other members
include 'src/raft.h', 'hooks/members/member_memory.h';
change 'src/raft.h', qr/\tstruct lease lease;\n\K/, "\tstruct member_memory member_memory;\n";
change 'src/raft/raft.c', qr/\tr->lease = .*\n\K/, "\tr->member_memory = (struct member_memory){ 0 };\n";
change 'src/raft/progress.h', qr/\tstruct lease_grant grant;\n\K/, "\tstruct follower_memory memory;\n";
change 'src/raft/progress.c', qr/\tp->features = 0;\n\K/, "\tp->memory = (struct follower_memory){ 0 };\n";
change 'src/raft/replication.c', qr/\tprogressSetFeatures\(r, i, result->features\);\n\K/, "\tmember_memory_on_answer(r, i, result);\n";
change 'src/raft/recv_append_entries.c', qr/\tr->election_timer_start = .*\n\K/, "\tmember_memory_on_append(r, args, result);\n";

# A commit holds its pages twice. The leader frees them once they are in the entry, and a follower frees their message.
include 'src/leader.c', 'base/freed_pages.h';
change 'src/leader.c', qr/(?=\trv = raft_apply\(leader->raft, &req->apply)/, <<'C';
	for (unsigned i = 0; i < transaction->n_pages; i++) {
		sqlite3_free(transaction->pages[i]);
		transaction->pages[i] = NULL;
		freed_pages_return(i + 1);
		pulse_after(db->config->vfs.page_size);
	}
C
change 'src/leader.c', qr/i < transaction\.n_pages\K(?=;)/, ' && transaction.pages[i] != NULL';
include 'src/raft/replication.c', 'hooks/log/large_buffers.h';
change 'src/raft/replication.c', qr/(?=\t\t\trv = logAppend\(r->log, copy\.term)/, "\t\t\tlarge_buffer_discard(entry->buf.base, entry->buf.len);\n";

# Writers wait for a snapshot that frees much of the log.
change 'src/leader.c', qr/^\t\tcase EXEC_RUN_BARRIER:\n\K/m, "\t\t\tif (write_pause_holds_back(req, exec_tick)) {\n\t\t\t\tsuspend;\n\t\t\t}\n";

# Requests and responses
include "src/$_.c", 'hooks/clients/client_buffers.h' for qw(conn gateway);
change 'src/conn.c', qr/(?=\t\/\* Start reading the next request)/, "\tclient_buffers_shrink(c);\n";
change 'src/conn.c', qr/init_read\(c, &buf, \Kc->request\.words \* 8/, 'client_buffers_next_part(c, c->request.words * 8)';
change 'src/conn.c', qr/(?=^static void read_request_cb\()/m, "static int read_request(struct conn *c);\n";
change 'src/conn.c', qr/(?=\tcursor->p = buffer__cursor\(&c->read, 0\);)/, <<'C';
	if (c->gateway.client.skipped.unread > 0) {
		if (read_request(c) != 0) {
			conn__stop(c);
		}
		return;
	}
C
change 'src/gateway.c', qr/\treq->cb = cb;\n\K/, "\tif (client_buffers_refuse_request(g, req)) {\n\t\treturn 0;\n\t}\n";
1;
