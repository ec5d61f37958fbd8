package io.github.dqlite4j.tool.cli.internal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import io.github.dqlite4j.tool.cli.Progress;
import org.jspecify.annotations.Nullable;

/**
 * The text of a script, without its byte order mark. It is in UTF-8 unless the user names
 * another encoding. Nothing is guessed, and no byte is replaced.
 */
public final class ScriptFile extends Reader {

	/**
	 * The description of the option {@code --encoding}.
	 */
	public static final String ENCODING = "Encoding of scripts, such as latin1, windows-1252 or UTF-16 (default UTF-8).";

	/**
	 * The description of the option {@code --mysql}.
	 */
	public static final String MYSQL = "The scripts are MySQL's: a backslash is an escape, double quotes enclose a text, and new text columns ignore the case.";

	private static final String REMEDIES = " name its encoding with --encoding, such as latin1, windows-1252 or UTF-16."
			+ " Unpack a compressed file first, and make a script of an archive of pg_dump with pg_restore -f";

	private final String name;

	private final long size;

	private final Charset charset;

	private final BufferedReader text;

	private long position;

	private int line = 1;

	private char last;

	private ScriptFile(String name, BufferedReader text, long size, Charset charset) {
		this.name = name;
		this.text = text;
		this.size = size;
		this.charset = charset;
	}

	/**
	 * Open a file.
	 * @param encoding the encoding, or {@code null} for UTF-8
	 */
	public static ScriptFile open(Path file, @Nullable Charset encoding) throws IOException {
		if (Files.isDirectory(file)) {
			throw new IOException(file + " is a directory: name a script");
		}
		Charset charset = Objects.requireNonNullElse(encoding, StandardCharsets.UTF_8);
		long size = Files.size(file);
		return new ScriptFile(file.toString(), Files.newBufferedReader(file, charset), size, charset);
	}

	/**
	 * Read a stream, whose size is not known.
	 */
	public static ScriptFile of(String name, InputStream bytes, @Nullable Charset encoding) {
		Charset charset = Objects.requireNonNullElse(encoding, StandardCharsets.UTF_8);
		return new ScriptFile(name, new BufferedReader(new InputStreamReader(bytes, charset.newDecoder())), 0, charset);
	}

	/**
	 * Read a file to its end, so that a wrong encoding shows before the first statement
	 * has run. A pipe is left alone, because it can only be read once.
	 * @throws NotTextException if it is no text in the encoding
	 */
	public static void requireText(Path file, @Nullable Charset encoding) throws IOException {
		if (Files.isRegularFile(file)) {
			try (ScriptFile text = open(file, encoding)) {
				text.transferTo(Writer.nullWriter());
			}
		}
	}

	/**
	 * Return the name for messages.
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Return the encoding in which it is read.
	 */
	public Charset charset() {
		return this.charset;
	}

	/**
	 * Show about how much has been read: a character counts as one byte.
	 */
	public void show(Progress progress) {
		progress.show(this.name, this.position, this.size, "bytes");
	}

	@Override
	public int read(char[] buffer, int offset, int length) throws IOException {
		int count;
		try {
			if (this.position == 0) {
				skipByteOrderMark();
			}
			count = this.text.read(buffer, offset, length);
		}
		catch (CharacterCodingException ex) {
			// the reader decodes ahead, and does not tell where it has failed
			String place = (this.line > 1) ? " somewhere after line " + (this.line - 1) : "";
			throw new NotTextException(
					this.name + " is not a text in " + this.charset + place + ". Save it as UTF-8, or" + REMEDIES, ex);
		}
		for (int i = offset; i < offset + count; i++) {
			char c = buffer[i];
			// UTF-16 without a mark is valid UTF-8, and so are many binary files
			if (c == '\0') {
				throw new NotTextException(
						this.name + ", line " + this.line + ": the text has the character NUL (U+0000). "
								+ "Remove it, or if the file is not in " + this.charset + "," + REMEDIES,
						null);
			}
			this.line += (c == '\r' || c == '\n' && this.last != '\r') ? 1 : 0;
			this.last = c;
		}
		this.position += Math.max(count, 0);
		return count;
	}

	private void skipByteOrderMark() throws IOException {
		this.text.mark(1);
		if (this.text.read() != '\uFEFF') {
			this.text.reset();
		}
	}

	@Override
	public boolean ready() throws IOException {
		return this.text.ready();
	}

	@Override
	public void close() throws IOException {
		this.text.close();
	}

	/**
	 * Thrown if a script is in another encoding, or is no text at all.
	 */
	public static final class NotTextException extends IOException {

		private static final long serialVersionUID = 1L;

		private NotTextException(String message, @Nullable Throwable cause) {
			super(message, cause);
		}

	}

}
