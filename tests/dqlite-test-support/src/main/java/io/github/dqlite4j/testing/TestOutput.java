package io.github.dqlite4j.testing;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The standard output and error of a JVM that runs tests, sent to one file after another.
 * Nothing is buffered, so a file is complete even if the JVM crashes.
 */
final class TestOutput extends OutputStream {

	private static final int TAIL_LINES = 40;

	private static final int TAIL_BYTES = 1 << 20;

	private final Lock lock = new ReentrantLock();

	private final PrintStream console = System.out;

	private final PrintStream stream = new PrintStream(this, true, Charset.defaultCharset());

	private final Path directory;

	private OutputStream target = OutputStream.nullOutputStream();

	private Path file;

	/**
	 * Take over both streams of this JVM.
	 */
	TestOutput(Path directory) {
		this.directory = directory.toAbsolutePath();
		this.file = this.directory;
		System.setOut(this.stream);
		System.setErr(this.stream);
	}

	PrintStream console() {
		return this.console;
	}

	Path file() {
		return this.file;
	}

	void println(String line) {
		this.stream.println(line);
	}

	/**
	 * Change to the file of a class. The last file also gets what shutdown hooks log.
	 */
	void begin(String testClass) {
		this.file = this.directory.resolve(testClass + ".log");
		this.lock.lock();
		try {
			Files.createDirectories(this.directory);
			// build/test-jvm/bin/java reads this after a crash
			String current = System.getProperty("dqlite.test.current-log");
			if (current != null) {
				Files.writeString(Path.of(current), this.file.toString());
			}
			this.target.close();
			// unlike the stream of Files, this one survives an interrupted thread
			this.target = new FileOutputStream(this.file.toFile());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return the last lines of the file, but nothing before an offset.
	 */
	List<String> tail(long offset) {
		try (InputStream in = new FileInputStream(this.file.toFile())) {
			in.skipNBytes(Math.max(offset, Files.size(this.file) - TAIL_BYTES));
			List<String> lines = new String(in.readNBytes(TAIL_BYTES), Charset.defaultCharset()).lines()
				.filter((line) -> !TestLogs.isFrameOfLibrary(line))
				.toList();
			return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
		}
		catch (IOException ex) {
			return List.of("The log cannot be read: " + ex);
		}
	}

	@Override
	public void write(int value) throws IOException {
		write(new byte[] { (byte) value });
	}

	@Override
	public void write(byte[] bytes, int offset, int length) throws IOException {
		this.lock.lock();
		try {
			this.target.write(bytes, offset, length);
		}
		finally {
			this.lock.unlock();
		}
	}

}
