# A follower keeps the leader's snapshot in a temporary file while it receives, stores and loads it.
#
# Before, the whole snapshot was in memory beside the databases, so catching up took twice the data.
needs 'restored-pages';
needs 'shortages';
include "src/$_.c", 'snapshot_spool.h' for qw(fsm vfs), map { "raft/$_" } qw(raft recv recv_install_snapshot replication uv_fs uv_recv);

# Receiving
my $is_snapshot = 's->message.type == RAFT_IO_INSTALL_SNAPSHOT';
change 'src/raft/uv_recv.c', qr/(?=RaftHeapMalloc\(s->payload\.len\))/, "$is_snapshot ? snapshot_spool_allocate(s->uv, s->payload.len) : ";
change 'src/raft/uv_recv.c', qr/\t\*buf = \K(?=s->buf;)/, "$is_snapshot ? snapshot_spool_buffer(s->buf) : ";
change 'src/raft/uv_recv.c', qr/(?=\t\t\/\* Advance the read window)/,
	"\t\tif ($is_snapshot && !snapshot_spool_write(s->buf.base, n)) {\n\t\t\tgoto abort;\n\t\t}\n\n";

# Storing. Each chunk is read into the space behind the buffer for its compressed form.
change 'src/raft/uv_fs.c', qr/\tchar \*output_buffer = raft_malloc\(output_cap\);\n/, <<'C';
	const bool is_spooled = n_bufs == 1 && snapshot_spool_contains(bufs[0].base);
	if (is_spooled && !snapshot_spool_sync(bufs[0].base)) {
		ErrMsgPrintf(errmsg, "the received snapshot can't be written");
		rv = RAFT_IOERR;
		goto err_after_open;
	}
	char *output_buffer = raft_malloc(output_cap + (is_spooled ? lz4_max_block_size : 0));
C
change 'src/raft/uv_fs.c', qr/(?=bufs\[i\]\.base \+ chunk_offset)/, 'is_spooled ? output_buffer + output_cap : ';
change 'src/raft/uv_fs.c', qr/(?=\t\t\toutput_len = LZ4F_compressUpdate)/, <<'C';
			if (is_spooled && !snapshot_spool_copy(output_buffer + output_cap, bufs[i].base + chunk_offset, chunk_size)) {
				ErrMsgPrintf(errmsg, "the received snapshot can't be read");
				rv = RAFT_IOERR;
				goto err_after_ctx_alloc;
			}
C

# Loading can fail after some pages are replaced. The node does not lead then, but any node answers the request for a dump.
change 'src/config.h', qr/(?=\tbool is_starting;)/, "\tbool has_partial_snapshot;\n";
change 'src/fsm.c', qr/(?=\tconst struct cursor databases = cursor;)/, "\tf->registry->config->has_partial_snapshot = true;\n";
change 'src/fsm.c', qr/(?=\t\/\* Don't use sqlite3_free as)/, "\tf->registry->config->has_partial_snapshot = false;\n\n";
change 'src/gateway.c', qr/\tSTART_V0\(dump, files\);\n\K/, <<'C';
	if (g->config->has_partial_snapshot) {
		failure(req, SQLITE_IOERR, "the node has loaded only a part of a snapshot. Take the backup from the leader");
		return 0;
	}
C

# Freeing
change "src/$_->[0].c", $_->[1], 'snapshot_spool_free' for (
	['fsm', qr/raft_free(?=\(buf->base\))/],
	['raft/raft', qr/raft_free(?=\(r->snapshot\.late\.data\))/],
	['raft/recv', qr/RAFT_BUSY\) \{\s*\Kraft_free(?=\(message->install_snapshot)/],
	['raft/recv', qr/raft_free(?=\(message->install_snapshot)/],
	['raft/recv_install_snapshot', qr/raft_free(?=\(args->data\.base\))/],
	['raft/replication', qr/raft_free(?=\(snapshot->bufs\[0\]\.base\))/],
	['raft/uv_recv', qr/RaftHeapFree(?=\(s->payload\.base\))/]);
1;
