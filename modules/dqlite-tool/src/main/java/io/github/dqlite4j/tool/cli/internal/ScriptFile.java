package io.github.dqlite4j.tool.cli.internal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.tool.cli.Progress;
import org.jspecify.annotations.Nullable;

/**
 * The text of a script. UTF-8 and UTF-16 are recognized. Other encodings can't be told
 * apart, so they must be named.
 */
public final class ScriptFile extends Reader {

	/**
	 * The description of the option {@code --encoding}.
	 */
	public static final String ENCODING = "Encoding of scripts, such as windows-1252. UTF-8 and UTF-16 are recognized.";

	/**
	 * The description of the option {@code --mysql}.
	 */
	public static final String MYSQL = "The scripts are MySQL's: a backslash is an escape, double quotes enclose a text, and new text columns ignore the case.";

	/**
	 * Stands for bytes that are not valid. A valid text has it only as the second half of
	 * a surrogate pair.
	 */
	private static final String INVALID = String.valueOf(Character.MIN_LOW_SURROGATE);

	private static final int HEAD = 5;

	private final String name;

	private final long size;

	private final Charset charset;

	private final Reader text;

	private long position;

	private int line = 1;

	private char last;

	private ScriptFile(String name, InputStream bytes, long size, @Nullable Charset encoding) throws IOException {
		this.name = name;
		this.size = size;
		PushbackInputStream in = new PushbackInputStream(new Counter(bytes), HEAD);
		byte[] head = in.readNBytes(HEAD);
		in.unread(head);
		this.charset = detect(new String(head, StandardCharsets.ISO_8859_1), encoding);
		this.text = new InputStreamReader(in,
				this.charset.newDecoder()
					.onMalformedInput(CodingErrorAction.REPLACE)
					.onUnmappableCharacter(CodingErrorAction.REPLACE)
					.replaceWith(INVALID));
	}

	/**
	 * Open a file, after checking that all of it can be read.
	 * @param encoding the encoding unless the file begins with a byte order mark, or
	 * {@code null} to recognize it
	 */
	public static ScriptFile open(Path file, @Nullable Charset encoding) throws IOException {
		if (Files.isDirectory(file)) {
			throw new IOException(file + " is a directory: name a script");
		}
		if (!Files.isRegularFile(file)) {
			return of(file.toString(), Files.newInputStream(file), encoding);
		}
		try (InputStream bytes = Files.newInputStream(file)) {
			of(file.toString(), bytes, encoding).transferTo(Writer.nullWriter());
		}
		return new ScriptFile(file.toString(), Files.newInputStream(file), Files.size(file), encoding);
	}

	/**
	 * Read a stream, whose size is not known.
	 */
	public static ScriptFile of(String name, InputStream bytes, @Nullable Charset encoding) throws IOException {
		return new ScriptFile(name, bytes, 0, encoding);
	}

	private Charset detect(String head, @Nullable Charset encoding) throws IOException {
		if (head.equals("PGDMP")) {
			throw new IOException(
					this.name + " is an archive of pg_dump. Make a script of it: pg_restore -f dump.sql " + this.name);
		}
		if (head.startsWith("\u001f\u008b")) {
			throw new IOException(this.name + " is compressed: unpack it with gunzip");
		}
		if (head.startsWith("\u00ef\u00bb\u00bf")) {
			return StandardCharsets.UTF_8;
		}
		if (head.startsWith("\u00ff\u00fe") || encoding == null && head.indexOf('\0') == 1) {
			return StandardCharsets.UTF_16LE;
		}
		if (head.startsWith("\u00fe\u00ff") || encoding == null && head.indexOf('\0') == 0) {
			return StandardCharsets.UTF_16BE;
		}
		return (encoding != null) ? encoding : StandardCharsets.UTF_8;
	}

	/**
	 * Return the name for messages.
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Show how much has been read.
	 */
	public void show(Progress progress) {
		progress.show(this.name, this.position, this.size, "bytes");
	}

	@Override
	public int read(char[] buffer, int offset, int length) throws IOException {
		boolean first = this.last == 0;
		int count = this.text.read(buffer, offset, length);
		for (int i = offset; i < offset + count; i++) {
			char c = buffer[i];
			if (c == '\0') {
				throw new IOException(this.name + ", line " + this.line + ": the text has the character NUL (U+0000). "
						+ "Remove it, or if the file is not in " + this.charset
						+ ", name its encoding with --encoding");
			}
			if (c == INVALID.charAt(0) && !Character.isHighSurrogate(this.last)) {
				throw new IOException(this.name + ", line " + this.line + ": the text is not in " + this.charset
						+ ". Save it as UTF-8, or name its encoding, as in --encoding windows-1252");
			}
			this.line += (c == '\r' || c == '\n' && this.last != '\r') ? 1 : 0;
			this.last = c;
		}
		if (first && count > 0 && buffer[offset] == '\uFEFF') {
			buffer[offset] = ' ';
		}
		return count;
	}

	@Override
	public boolean ready() throws IOException {
		return this.text.ready();
	}

	@Override
	public void close() throws IOException {
		this.text.close();
	}

	private final class Counter extends FilterInputStream {

		private Counter(InputStream bytes) {
			super(bytes);
		}

		@Override
		public int read(byte[] buffer, int offset, int length) throws IOException {
			int count = super.read(buffer, offset, length);
			ScriptFile.this.position += Math.max(count, 0);
			return count;
		}

	}

}
