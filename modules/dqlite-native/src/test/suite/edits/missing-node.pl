# Many of dqlite's tests run a part of the engine without the node around it, where our hooks look for their settings and threads.
# There, the hooks get defaults. A test that creates a node runs them unchanged.
my $declaration = "extern int suite_has_node;\n";
change 'src/server.c', qr/(?=^int dqlite__init\()/m, "int suite_has_node;\n\n";
change 'src/server.c', qr/^int dqlite__init\([^{]*\{\n\K/m, "suite_has_node = 1;\n";

sub without_node {
	my ($file, $function, $statements) = @_;
	change "src/dqlite4j/$file", qr/^\w.*\b$function\([^{;]*\{\n\K/m, "${declaration}if (!suite_has_node) { $statements }\n";
}

without_node 'hooks/clients/client.c', 'node_of', 'static struct dqlite_node node; queue_init(&node.conns); return &node;';
without_node 'hooks/vfs/generations_impl.h', 'generation_merge_wal', 'return;';
without_node 'hooks/members/lease_wait.c', 'lease_wait_admit', 'run(c); return;';
without_node 'hooks/members/older_follower.c', 'older_follower_warn', 'return;';
without_node 'hooks/snapshots/snapshot_pace.c', 'snapshot_pace_limit', 'return UINT64_MAX;';
without_node 'hooks/snapshots/snapshot_pace.c', 'snapshot_pace_is_overdue', 'return false;';
without_node 'hooks/snapshots/snapshot_store.c', 'snapshot_store_free', 'raft_free(content); return;';
without_node 'hooks/clients/streamed_dump.c', 'streamed_dump_begin', 'return false;';
without_node 'hooks/statements/statement_threads.c', 'statement_threads_run', 'return uv_queue_work(loop, work, run, done);';
without_node 'hooks/commits/transaction_size.c', 'transaction_size_in_pages', 'return (unsigned)(LARGEST / vfs->page_size);';
without_node 'hooks/commits/transaction_size.c', 'transaction_size_in_memory', 'return INT_MAX;';
without_node 'hooks/commits/log_format.c', 'log_format_of', 'return FIRST_LOG_FORMAT;';
without_node 'hooks/commits/write_lock.c', 'write_lock_describe', 'snprintf(text, size, "%s", sqlite3_errstr(SQLITE_BUSY)); return;';
change 'src/gateway.c', qr/\t\t\.protocol = DQLITE_PROTOCOL_VERSION,\n\K/, ".client.lock_wait = UINT64_MAX,\n";

# These tests also count the rows in a batch of dqlite's size.
change 'src/query.c', qr/(?=^int query__batch\()/m, $declaration;
change 'src/query.c', qr/256 \* 1024/, '(suite_has_node ? 256 * 1024 : buffer->page_size)';

# Raft's tests simulate the clock and the network. Leases and pulses need real ones.
without_node 'hooks/members/lease.c', 'lease_is_promised', 'return false;';
without_node 'hooks/members/peer_link_impl.h', 'peer_link', 'return NULL;';
without_node 'hooks/members/send_window.c', $_, 'return true;' for qw(send_window_admits_snapshot send_window_has_link);
without_node 'hooks/members/catch_up.c', 'catch_up_continues', 'return false;';
without_node 'hooks/members/catch_up.c', 'catch_up_keep_needed', 'return;';
without_node 'hooks/members/pulse.c', 'pulse_start', 'return;';
1;
