# A result that was not read to its end is closed when its client disconnects.
#
# Before, its statement was told to stop but never resumed, so that its locks remained until the process ended. The log grew, and
# if the result belonged to a write transaction, no other client could write. A driver can't prevent this when the application is
# killed. A stopping node also waited for clients that do not read.
change 'src/conn.c', qr/"write cb status %d", status\);\n\K\t\tgoto abort;\n/, <<'END';
		conn__stop(c);
		gateway__resume(&c->gateway, &finished);
		return;
END
change 'src/conn.c', qr/c->closed = true;\n\K(?=\tgateway__close)/, <<'END';
	int fd;
	if (uv_fileno((uv_handle_t *)c->transport.stream, &fd) == 0) {
		shutdown(fd, SHUT_RDWR);
	}
END
# Nor may a node that no longer leads wait for a client that reads slowly, or not at the moment: it could not apply what the next
# leader writes, and when it led again no database could be read or written.
change 'src/conn.c', qr/gateway__close_leader\(&c->gateway\);\n\K/, <<'END';
		if (c->gateway.req != NULL && uv_stream_get_write_queue_size(c->transport.stream) > 0) {
			conn__stop(c);
		}
END
1;
