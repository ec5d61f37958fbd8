# The responses to pipelined statements of a transaction are sent together.
#
# Each of them was a write to the socket, which woke the client, and with TLS another thread before it.
include 'src/conn.h', 'hooks/clients/held_responses.h';
change 'src/conn.h', qr/\tbool closed;.*\n\K/, "\tstruct held_responses held;\n";
change 'src/conn.c', qr/\tc->closed = false;\n\K/, "\tc->held.size = 0;\n";
change 'src/conn.c', qr/transport__write\(&c->transport, &buf,/, 'held_responses_write(c, buf,';
change 'src/conn.c', qr/\tconn_trace\(c, "stop"\);\n\K/, "\theld_responses_flush(c);\n";
include 'src/lib/transport.c', 'hooks/clients/held_responses.h';
change 'src/lib/transport.c', qr/\nint transport__write\(.*\n\{\n\K/, <<'C';
	return transport__write_parts(t, buf, 1, cb);
}

int transport__write_parts(struct transport *t, const uv_buf_t parts[], unsigned count, transport_write_cb cb)
{
C
change 'src/lib/transport.c', qr/t->stream, \Kbuf, 1(?=, write_cb)/, 'parts, count';
1;
