# A CHECK or trigger gets the time zone of the client that writes, and the time of its transaction.
#
# With the node's zone and clock, a CHECK on now() refused the default now() of its own column, and its answer changed with the leader.
needs 'sql-functions';
needs 'row-locks';
change 'src/protocol.h', qr/\tDQLITE_REQUEST_ROW_LOCKS = 112,\n\K/, "\tDQLITE_REQUEST_CLOCK = 114,\n";
change 'src/conn.c', qr/(?=\t\tcase DQLITE_REQUEST_CONNECT:\n)/, <<'C';
		case DQLITE_REQUEST_CLOCK:
			client_tells_clock(&c->gateway.client.told, cursor);
			if (read_message(c) != 0) {
				conn__stop(c);
			}
			return;
C
change 'src/conn.c', qr/\tstreamed_dump_end\(c\);\n\K(?=\tbuffer__close)/, "\tclient_forgets_zone(&c->gateway.client.told);\n";
change 'src/leader.c', qr/\t\t\tparking_before_run\(req\);\n\K/,
	"\t\t\tsession_statement_runs(leader->conn, req->stmt, &((struct gateway *)leader->data)->client.told);\n";
1;
