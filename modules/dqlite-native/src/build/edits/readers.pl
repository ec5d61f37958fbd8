# A new request makes a connection a reader's, which can then only query.
#
# Before, each client could write, change the members and speak Raft.
needs 'listed-databases';
needs 'monitoring';
change 'src/protocol.h', qr/\tDQLITE_REQUEST_DATABASES = 106,\n\K/, "\tDQLITE_REQUEST_READER,\n";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/, "#define REQUEST_READER(X, ...) X(text, name, ##__VA_ARGS__)\n";
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, "\tX(reader, READER, __VA_ARGS__)                       \\\n";
reveal 'src/vfs.c', 'vfsAuthorizer';
change 'src/gateway.c', qr/\tif \(\K(?=client_refuses\(g, req\))/, 'reader_refuses_request(g, req) || ';
change 'src/conn.c', qr/\t\tcase DQLITE_REQUEST_CONNECT:\n\K/, <<'C';
			if (is_reader(&c->gateway)) {
				break;
			}
C
change 'src/leader.c', qr/(?=\t\t\tif \(sqlite3_stmt_readonly\(req->stmt\)\) \{)/, <<'C';
			if (reader_refuses_statement(req)) {
				req->status = RAFT_UNAUTHORIZED;
				sm_move(&req->sm, EXEC_DONE);
				continue;
			}

C
1;
