# A large transaction or snapshot does not cause an election.
#
# The thread of Raft copies each entry several times, and sent no heartbeats meanwhile. Heartbeats and their answers also waited
# behind the entry on the network. An update of 150 MB ended the leadership, and was lost. Now every loop over pages or bytes
# reports its progress, and each part of a message counts as a heartbeat.
include 'src/raft.h', 'hooks/members/pulse.h';
change 'src/raft.h', qr/(?=\tuint64_t reserved\[31\];)/, "\tstruct pulse pulse;\n";
change 'src/raft/raft.c', qr/(?=\tr->snapshot\.put\.data = NULL;\n)/, "\tr->pulse = (struct pulse){ 0 };\n";
change 'src/raft/start.c', qr/\tconvertToFollower\(r\);\n\K/, "\tpulse_start(r);\n";
change 'src/raft/uv.c', qr/\tuv->closing = true;\n\K/, "\tpulse_stop();\n";
change 'src/raft/convert.c', qr/(?=\tconvertSetState\(r, RAFT_LEADER\);)/, "\tr->pulse.led_term = r->current_term;\n";
change 'src/raft/replication.c', qr/progressSetFeatures\(r, i, result->features\);\n\K/, "\tif (result->rejected == PULSE_INDEX) {\n\t\treturn 0;\n\t}\n";
change 'src/raft/uv_send.c', qr/(?=\/\* Hold state for a single send)/, "#include \"dqlite4j/hooks/members/peer_link_impl.h\"\n\n";
change 'src/raft/uv_recv.c', qr/if \(s->buf\.len > 0\) \{\n\K/, "\t\t\tpulse_on_part(s->uv->io->data, s->id);\n";

# Entries
include "src/raft/$_.c", 'hooks/log/large_buffers.h' for qw(entry heap uv_segment uv_append uv_writer);
change 'src/raft/entry.c', qr/memcpy(?=\(dst->buf\.base, src->buf\.base)/, 'large_buffer_copy';
change 'src/raft/heap.c', qr/return \Kmalloc\(size\)/, 'large_buffer_prepare(malloc(size), size)';
change 'src/raft/heap.c', qr/\t\Kfree(?=\(ptr\);)/, 'large_buffer_free';
change 'src/raft/uv_segment.c', qr/memset\(base, 0, len\)/, 'large_buffer_clear(base, len)';
change 'src/raft/uv_segment.c', qr/memcpy(?=\(cursor, entry->buf\.base)/, 'large_buffer_copy';
change 'src/raft/uv_segment.c', qr/byteCrc32(?=\(cursor, entry->buf\.len)/, 'large_buffer_checksum';
change 'src/raft/uv_append.c', qr/(?=out:\n\t\/\* Fire the callbacks of all)/,
	"\tlarge_buffer_discard(s->pending.arena.base + uv->block_size, s->pending.arena.len - uv->block_size);\n\n";
# Submitting a write takes the longer the larger it is, and one call writes less than 2 GiB. The thread pool writes in parts.
change 'src/raft/uv_writer.c', qr/without using the threadpool\. \*\/\n\K\tif \(w->async\)/, "\tconst bool async = w->async && req->len < LARGE_BUFFER;\n\tif (async)";
change 'src/raft/uv_writer.c', qr/request asynchronously \*\/\n\tif \(\Kw->async/, 'async';

# Pages
include "src/$_.c", 'hooks/members/pulse.h' for qw(command gateway leader vfs);
change 'src/command.c', qr/\*cursor \+= frames->page_size;\n\K/, "\t\tpulse_after(frames->page_size);\n";
change 'src/gateway.c', qr/cur \+= file->page_size;\n\K/, "\t\tpulse_after(file->page_size);\n";
change 'src/leader.c', qr/sqlite3_free\(transaction\.pages\[i\]\);\n\K/, "\t\t\t\t\tpulse_after(db->config->vfs.page_size);\n";
change 'src/vfs.c', qr/memcpy\(f->page, page, page_size\);\n\K/, "\tpulse_after(page_size);\n";
change 'src/vfs.c', qr/(?=\tsqlite3_free\(f->page\);)/, "\tpulse_after((size_t)sqlite3_msize(f->page));\n";
change 'src/vfs.c', qr/(?=\tframe = vfsWalFrameLookup\(&f->database->wal, index\);)/, "\tpulse_after((size_t)amount);\n";
change 'src/vfs.c', qr/(?=\tmemcpy\(buf, pgno == 1 \?)/, "\tpulse_after((size_t)amount);\n";
1;
