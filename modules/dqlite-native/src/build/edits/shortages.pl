# A node outlives a shortage of file descriptors, memory or threads, and goes on by itself. base/shortage.h has the rule.
#
# Before, such a failure ended the process at an assertion, stopped Raft or the listener for good, or was ignored and left the files
# of the log out of order.
needs 'quick-rows';
needs 'whole-texts';
needs 'large-messages';
needs 'late-snapshots';
include "src/$_.c", 'base/shortage.h' for qw(command gateway server vfs lib/buffer),
	map { "raft/$_" } qw(client heap tick uv_finalize uv_fs uv_list uv_os uv_prepare uv_recv uv_snapshot uv_truncate uv_work);
include "src/$_.c", 'base/spare_descriptors.h' for qw(gateway server vfs raft/uv_list raft/uv_os);

# Who waits, and who fails
my $policy = sub {
	my ($file, $function, $name) = @_;
	change "src/$file.c", qr/^\w.* $function\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_$name);\n";
};
change 'src/server.c', qr/uv_run\(&d->loop, UV_RUN_DEFAULT\)/, 'shortage_run_loop(d)';
$policy->('raft/uv_prepare', 'uvPrepareWorkCb', 'HOLDS_LOG');
$policy->('raft/uv_finalize', 'uvFinalizeWorkCb', 'HOLDS_LOG');
$policy->('raft/uv_truncate', 'uvTruncateWorkCb', 'HOLDS_LOG');
$policy->('raft/uv_snapshot', 'uvSnapshotPutWorkCb', 'HOLDS_LOG');
$policy->('raft/uv_snapshot', 'uvSnapshotGetWorkCb', 'FAILS_LARGE');
$policy->('raft/uv_work', 'uvAsyncWorkCb', 'FAILS_LARGE');
$policy->('raft/uv_recv', 'uvServerAllocCb', 'FAILS_LARGE');
$policy->('command', 'command__encode', 'FAILS_LARGE');

# Repeats the call of a function, whose result is `got`, while the condition holds.
my $repeat = sub {
	my ($file, $function, $type, $condition) = @_;
	change "src/$file.c", qr/=\s+$function\([^;]*\K;/, "; } while ($condition); got; });";
	change "src/$file.c", qr/=\s+\K(?=$function\()/, "({ $type got; do { got = ";
};

# Memory
change 'src/raft/heap.c', qr/[ (]\K(?=$_\()/, 'shortage_' for qw(malloc calloc realloc aligned_alloc);
change 'src/lib/buffer.c', qr/= \Kmalloc/, 'shortage_malloc';
change 'src/lib/buffer.c', qr/= \Krealloc\(b->data, SIZE\(b\)/, 'shortage_grow_buffer(b->data, SIZE(b), size';
$repeat->('raft/uv_fs', $_, 'size_t', 'LZ4F_isError(got) && shortage_retries(errno)')
	for qw(LZ4F_createCompressionContext LZ4F_compressBegin);
change 'src/vfs.c', qr/\tif \(!wal_index_map\(.*\n\K/, "\t\tif (shortage_retries(errno)) {\n\t\t\tcontinue;\n\t\t}\n";
change 'src/vfs.c', qr/if(?= \(!wal_index_map\()/, 'while';
change 'src/query.c', qr/\t\trc = rows_append\(.*\n\K/, <<'C';
		if (rc == SQLITE_NOMEM) {
			buffer->offset = row;
			rows_fail(stmt, rc, "the node has no memory for a row of the result. Select smaller values");
		}
C
change 'src/raft/replication.c', qr/tracef\("get snapshot %s".*\n\K/, <<'C';
		raft_free(snapshot);
		large_message_retry_snapshot(r, req->server_id);
C

# Descriptors
$repeat->('raft/uv_os', 'uv_fs_open', 'int', 'shortage_retries(-got)');
$repeat->('raft/uv_os', 'eventfd', 'int', 'got < 0 && shortage_retries(errno)');
$repeat->('raft/uv_list', 'uv_fs_scandir', 'int', 'shortage_retries(-got)');
$repeat->('raft/uv_fs', 'uv_fs_mkstemp', 'int', 'shortage_retries(-got) && (uv_fs_req_cleanup(&temp_file), true)');
$repeat->('vfs', 'memfd_create', 'int', 'got < 0 && shortage_retries(errno)');
change 'src/raft/uv_os.c', qr/\treturn uv_fs_close\(.*\n/, <<'C';
	const int rv = uv_fs_close(NULL, &req, fd, NULL);
	spare_descriptors_refill();
	return rv;
C
change 'src/raft/uv_list.c', qr/(?=\tif \(n < 0\))/, "\tspare_descriptors_refill();\n";
change 'src/vfs.c', qr/^static void vfsShmClose\(.*?\K(?=^\})/ms, "\tspare_descriptors_refill();\n";
change 'src/server.c', qr/^static void listenCb\(.*?\K(?=\tif \(!t->running\))/ms, <<'C';
	spare_descriptors_refill();
	if (status != 0) {
		shortage_on_failed_accept(t, -status);
	}
C
# A new connection or database would keep a spare descriptor for good.
change 'src/server.c', qr/\trv = uv_accept\(listener, stream\);\s*if \(rv != 0\K/, ' || !spare_descriptors_refill()';
change 'src/gateway.c', qr/(?=\trc = registry__get_or_create\(g->registry, request\.filename)/, <<'C';
	if (registry__get(g->registry, request.filename) == NULL && !spare_descriptors_refill()) {
		shortage_report(req);
		return 0;
	}
C

# Threads
include 'src/server.c', 'hooks/node/pool_start.h';
change 'src/server.c', qr/^int dqlite_node_start\([^{]*\{\n\K/m, "\tif (!pool_start(t)) {\n\t\treturn DQLITE_ERROR;\n\t}\n";

# A commit that can't be appended is an error. dqlite discarded the entries from the index after the last one.
change 'src/raft/client.c', qr/rv = \K(?=replicationTrigger\(r, start\))/, 'shortage_holds_log() ? RAFT_SHORTAGE : ';
change 'src/raft/client.c', qr/\tlogDiscard\(r->log, index\);\n/, "\tif (index > start) {\n\t\tlogDiscard(r->log, start);\n\t}\n";
change 'src/command.c', qr/if \(buf->base == NULL\) \{[\s\\]*return \KDQLITE_NOMEM/, 'RAFT_SHORTAGE';
change 'src/gateway.c', qr/(?=\tif \(raft_rc == RAFT_NOTLEADER\))/, "\tif (raft_rc == RAFT_SHORTAGE) {\n\t\treturn shortage_report(req);\n\t}\n";
change 'src/raft/tick.c', qr/if \(!checkContactQuorum\(r\)\K/, ' || shortage_keeps_from_leading(r)';
change 'src/raft/tick.c', qr/(?=late_snapshot_load\(r\) == 0)/, '!shortage_keeps_from_leading(r) && ';
1;
