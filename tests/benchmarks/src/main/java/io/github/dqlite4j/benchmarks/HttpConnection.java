package io.github.dqlite4j.benchmarks;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * One connection of HTTP/1.1 for requests and responses in ASCII. Unlike the clients of
 * the JDK, it never repeats a request, and takes little processor time from the servers.
 */
final class HttpConnection implements AutoCloseable {

	private static final int TIMEOUT_MILLIS = 120_000;

	private static final String LENGTH = "content-length:";

	private final Socket socket;

	private final BufferedReader in;

	HttpConnection(int port) throws IOException {
		this.socket = new Socket("127.0.0.1", port);
		this.socket.setTcpNoDelay(true);
		this.socket.setSoTimeout(TIMEOUT_MILLIS);
		this.in = new BufferedReader(new InputStreamReader(this.socket.getInputStream(), StandardCharsets.ISO_8859_1));
	}

	/**
	 * Send a request.
	 * @return the body of the response
	 * @throws IOException if its status is not 200
	 */
	String request(String method, String path, String json) throws IOException {
		String request = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
				+ "Content-Length: " + json.length() + "\r\n\r\n" + json;
		this.socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
		String status = line();
		if (!status.startsWith("HTTP/1.1 200")) {
			throw new IOException(method + " " + path + " was answered with " + status);
		}
		int length = -1;
		for (String header = line(); !header.isEmpty(); header = line()) {
			if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
				length = Integer.parseInt(header.substring(LENGTH.length()).trim());
			}
		}
		return (length >= 0) ? text(length) : chunks();
	}

	private String chunks() throws IOException {
		StringBuilder body = new StringBuilder();
		int size;
		do {
			size = Integer.parseInt(line(), 16);
			body.append(text(size));
			line();
		}
		while (size > 0);
		return body.toString();
	}

	private String text(int length) throws IOException {
		char[] text = new char[length];
		for (int done = 0; done < length;) {
			int count = this.in.read(text, done, length - done);
			if (count < 0) {
				throw closed();
			}
			done += count;
		}
		return new String(text);
	}

	private String line() throws IOException {
		String line = this.in.readLine();
		if (line == null) {
			throw closed();
		}
		return line;
	}

	private EOFException closed() {
		return new EOFException("The application at port " + this.socket.getPort() + " has closed the connection");
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
