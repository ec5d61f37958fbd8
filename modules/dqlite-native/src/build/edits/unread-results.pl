# A result that was not read to its end is closed when its client disconnects.
#
# Before, its statement was told to stop but never resumed, so that its locks remained until the process ended. The log grew, and
# if the result belonged to a write transaction, no other client could write. A driver can't prevent this when the application is
# killed. A stopping node also waited for clients that do not read.
include 'src/conn.c', 'hooks/clients/unread_results.h';
change 'src/conn.c', qr/"write cb status %d", status\);\n\K\t\tgoto abort;\n/, <<'C';
		conn__stop(c);
		gateway__resume(&c->gateway, &finished);
		return;
C
change 'src/conn.c', qr/c->closed = true;\n\K(?=\tgateway__close)/, "\tconnection_hang_up(c);\n";
# Nor may a node that no longer leads wait for a client that reads slowly, or not at the moment: it could not apply what the next
# leader writes, and when it led again no database could be read or written.
change 'src/conn.c', qr/gateway__close_leader\(&c->gateway\);\n\K/, <<'C';
		if (connection_has_unread_result(c)) {
			conn__stop(c);
		}
C
1;
