# A node outlives a shortage of file descriptors, memory or threads, and goes on by itself. base/shortage.h has the rule.
#
# Before, such a failure ended the process at an assertion, stopped Raft or the listener for good, or was ignored and left the files
# of the log out of order.
needs 'quick-rows';
needs 'whole-texts';
needs 'large-messages';
needs 'late-snapshots';
include "src/$_.c", 'base/shortage.h' for qw(vfs lib/buffer),
	map { "raft/$_" } qw(heap uv_finalize uv_prepare uv_recv uv_snapshot uv_truncate uv_work);
include "src/$_.c", 'hooks/node/node_shortage.h' for qw(command gateway server raft/client raft/tick);
include "src/$_.c", 'base/shortage_calls.h' for qw(vfs raft/uv_fs raft/uv_list raft/uv_os);
include "src/$_.c", 'base/spare_descriptors.h' for qw(gateway server vfs raft/uv_list raft/uv_os);

# Who waits, and who fails
change 'src/server.c', qr/uv_run\(&d->loop, UV_RUN_DEFAULT\)/, 'shortage_run_loop(d)';
change 'src/raft/uv_prepare.c', qr/^\w.* uvPrepareWorkCb\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_HOLDS_LOG);\n";
change 'src/raft/uv_finalize.c', qr/^\w.* uvFinalizeWorkCb\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_HOLDS_LOG);\n";
change 'src/raft/uv_truncate.c', qr/^\w.* uvTruncateWorkCb\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_HOLDS_LOG);\n";
change 'src/raft/uv_snapshot.c', qr/^\w.* uvSnapshotPutWorkCb\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_HOLDS_LOG);\n";
change 'src/raft/uv_snapshot.c', qr/^\w.* uvSnapshotGetWorkCb\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_FAILS_LARGE);\n";
change 'src/raft/uv_work.c', qr/^\w.* uvAsyncWorkCb\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_FAILS_LARGE);\n";
change 'src/raft/uv_recv.c', qr/^\w.* uvServerAllocCb\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_FAILS_LARGE);\n";
change 'src/command.c', qr/^\w.* command__encode\([^{;]*\{\n\K/m, "\tSHORTAGE_POLICY(SHORTAGE_FAILS_LARGE);\n";

# Memory
change 'src/raft/heap.c', qr/(?<=[ (])malloc\(/, 'shortage_malloc(';
change 'src/raft/heap.c', qr/(?<=[ (])calloc\(/, 'shortage_calloc(';
change 'src/raft/heap.c', qr/(?<=[ (])realloc\(/, 'shortage_realloc(';
change 'src/raft/heap.c', qr/(?<=[ (])aligned_alloc\(/, 'shortage_aligned_alloc(';
change 'src/lib/buffer.c', qr/= \Kmalloc/, 'shortage_malloc';
change 'src/lib/buffer.c', qr/= \Krealloc\(b->data, SIZE\(b\)/, 'shortage_grow_buffer(b->data, SIZE(b), size';
change 'src/raft/uv_fs.c', 'LZ4F_createCompressionContext(&ctx, LZ4F_VERSION)', 'shortage_create_compression(&ctx)';
change 'src/raft/uv_fs.c', 'LZ4F_compressBegin(', 'shortage_begin_compression(';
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
change 'src/raft/uv_os.c', 'uv_fs_open(NULL, &req, path, flags, mode, NULL)', 'shortage_open(&req, path, flags, mode)';
change 'src/raft/uv_os.c', '= eventfd(', '= shortage_eventfd(';
change 'src/raft/uv_list.c', 'uv_fs_scandir(NULL, &req, dir, 0, NULL)', 'shortage_scandir(&req, dir)';
change 'src/raft/uv_fs.c', 'uv_fs_mkstemp(NULL, &temp_file, path, NULL)', 'shortage_mkstemp(&temp_file, path)';
change 'src/vfs.c', '= memfd_create(', '= shortage_memfd_create(';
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
