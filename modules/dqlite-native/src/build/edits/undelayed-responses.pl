# A response is sent at once.
#
# With Nagle's algorithm, the second of two responses waited until the first was acknowledged, which a proxy or port forward
# delays by 40 ms. This happened in each transaction, because BEGIN is sent together with the first write.
change 'src/server.c', qr/\trv = uv_accept\(listener, stream\);\n.*\n.*\n\t\}\n\K/, <<'C';
	if (listener->type == UV_TCP) {
		uv_tcp_nodelay((struct uv_tcp_s *)stream, 1);
	}
C
change 'src/lib/transport.c', qr/(?=\t\t\t\*stream = \(struct uv_stream_s \*\)tcp;)/, "\t\t\tuv_tcp_nodelay(tcp, 1);\n";
1;
