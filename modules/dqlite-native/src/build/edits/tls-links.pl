# The engine reads and writes encrypted sockets itself, with the JVM's cipher.
#
# Before, two threads of the JVM relayed each connection, and waking them cost more than a point select.
needs 'failed-dials';
needs 'max-connections';
needs 'statement-threads';

# Clients and nodes that connect
include 'src/server.h', 'hooks/clients/tls_admission.h';
change 'src/server.h', qr/(?=\tstruct finished_work finished_work;)/, "\tstruct tls_admission tls_admission;\n";
change 'src/server.c', qr/(?=\tfinished_work_init\()/, "\ttls_admission_start(d);\n";
change 'src/server.c', qr/(?=\tfinished_work_close\()/, "\ttls_admission_close(s);\n";
change 'src/server.c', qr/^static void listenCb\(.*?\K\tstruct conn \*conn;\n/ms, '';
change 'src/server.c', qr/\tqueue_insert_tail\(&t->conns, [^;]*;\s*return\K;/, ' conn;';
change 'src/server.c', qr/^err_after_conn_alloc:.*?\K(?=^\})/ms, "\treturn NULL;\n";
change 'src/server.c', qr/(?=\tconn = sqlite3_malloc\(sizeof \*conn\);)/, <<'C';
	node_serve(t, stream);
	return;

err:
	uv_close((struct uv_handle_s *)stream, (uv_close_cb)raft_free);
}

struct conn *node_serve(struct dqlite_node *t, uv_stream_t *stream)
{
	struct conn *conn;
	int rv;

C

# Nodes that it dials. Only the loop may call the cipher, so it writes the greeting, for which a new socket always has room.
my $file = 'src/transport.c';
include $file, 'hooks/clients/tls_link.h';
change $file, qr/\t\/\* Establish a connection to the other node.*?\t\tgoto err;\n\t\}\n\n/s, '';
change $file, qr/^err:\n(?=\tr->status = rv;)/m, '';
change $file, qr/(?=^static void connect_work_cb\()/m, <<'C';
static void dial_work_cb(uv_work_t *work)
{
	struct connect *r = work->data;
	r->fd = -1;
	r->status = r->impl->connect.f(r->impl->connect.arg, r->address, &r->fd) != 0 ? RAFT_NOCONNECTION : 0;
}

C
change $file, qr/&r->work, \Kconnect_work_cb/, 'dial_work_cb';
change $file, qr/\tdqlite_assert\(status == 0\);\n\K/, "\tif (r->status == 0) {\n\t\tconnect_work_cb(work);\n\t}\n";
change $file, qr/write(?=\(r->fd, $_,)/, 'tls_link_write_bytes' for qw(&protocol buf);
change $file, qr/^err_after_connect:\n\K/m, "\ttls_link_end(r->fd);\n";
change $file, qr/(?=\t\tclose\(r->fd\);)/, "\t\ttls_link_end(r->fd);\n";
1;
