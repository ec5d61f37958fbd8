# A backup needs no copy of its database in memory, if there is little room for one.
#
# Before, the response held a whole copy until the client had read it.
needs 'held-responses';
needs 'memory-budget';
include "src/$_.c", 'pinned_dump.h' for qw(conn gateway);

# The response gets a gap for the pages.
change 'src/gateway.c', qr/\tif \(\K(?=client_buffers_refuse_dump)/, '!is_pinned && ';
change 'src/gateway.c', qr/\tSTART_V0\(dump, files\);\n\K/, "\tconst bool is_pinned = pinned_dump_is_needed(g, request.filename);\n";
change 'src/gateway.c', qr/^static int dumpFile\([^)]*\K/m, ",\n\t\t     bool is_pinned";
change 'src/gateway.c', qr/uint64__encode\(&len, &cur\);\n\n\tif \(len == 0\K/, ' || is_pinned';
change 'src/gateway.c', qr/dumpFile\(request\.filename, &snapshot, req->buffer\K\);\n/, ", is_pinned);\n\tconst size_t gap = buffer__offset(req->buffer);\n";
change 'src/gateway.c', qr/&empty_wal, req->buffer\K/, ', false';
change 'src/gateway.c', qr/\treq->cb\(req, 0, DQLITE_RESPONSE_FILES, 0\);\n/, <<'C';
	if (is_pinned) {
		pinned_dump_begin(g, conn, &snapshot, gap);
	}
	req->cb(req, 0, DQLITE_RESPONSE_FILES, 0);
	if (is_pinned) {
		return DQLITE_OK;
	}
C

# One write sends both.
change 'src/conn.c', qr/\tn = buffer__offset\(&c->write\)[^;]*\K/, ' + pinned_dump_size(c)';
change 'src/conn.c', qr/(?=held_responses_write\()/, 'c->gateway.client.dump != NULL ? pinned_dump_write(c, conn_write_cb) : ';
change 'src/conn.c', qr/^static void $_\([^{;]*\{\n\tstruct conn \*c = .*\n\K/m, "\tpinned_dump_end(c);\n" for qw(conn_write_cb transportCloseCb);
1;
