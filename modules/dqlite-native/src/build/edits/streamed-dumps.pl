# A backup is sent in pieces, without a copy of its database in memory and without a lock.
#
# Before, the response held a whole copy until the client had read it.
needs 'held-responses';
needs 'paged-snapshots';
include "src/$_.c", 'hooks/clients/streamed_dump.h' for qw(conn gateway);
change 'src/gateway.c', qr/"database does not exists"\);\n\t\treturn SQLITE_OK;\n\t\}\n\K/, "\tif (streamed_dump_begin(g, req, request.filename)) {\n\t\treturn DQLITE_OK;\n\t}\n";
change 'src/conn.c', qr/\tn = buffer__offset\(&c->write\)[^;]*\K/, ' + streamed_dump_size(c)';
change 'src/conn.c', qr/(?=held_responses_write\()/, 'c->gateway.client.dump != NULL ? streamed_dump_write(c, conn_write_cb) : ';
change 'src/conn.c', qr/^static void $_\([^{;]*\{\n\tstruct conn \*c = .*\n\K/m, "\tstreamed_dump_end(c);\n" for qw(conn_write_cb transportCloseCb);
1;
