package io.github.dqlite4j.client.backup;

import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.backup.internal.PacedOutput;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.protocol.DatabaseName;

/**
 * Writes a copy of a database to a temporary file, and renames the file when it is
 * complete and on disk.
 */
final class BackupFile implements Closeable {

	private static final ByteBuffer MAGIC = StandardCharsets.US_ASCII.encode("SQLite format 3\0");

	private static final int HEADER_SIZE = 100;

	/**
	 * The type of a page without children, followed by the number of its rows.
	 */
	private static final byte LEAF = 13;

	private final Path target;

	private CheckedFile temporary;

	private final DatabaseName database;

	private final BackupListener listener;

	private boolean received;

	BackupFile(DatabaseName database, Path target, BackupListener listener) throws IOException {
		this.database = database;
		this.target = target;
		this.listener = listener;
		this.temporary = CheckedFile
			.of(Files.createTempFile(target.getParent(), "." + target.getFileName() + ".", ".part"));
	}

	/**
	 * Write the copy, in place of an earlier one.
	 * @param dump the source
	 * @param condition is checked when the leader has taken the copy, before it is sent
	 * @return whether the condition was met; if not, the dump must be closed
	 * @throws IOException if the copy fails
	 */
	boolean receive(DatabaseDump dump, Condition condition) throws IOException {
		try {
			this.received = dump.copy(this.database, (name, length) -> {
				if (name.equals(this.database.value()) && !condition.isMet()) {
					throw new UnwantedException();
				}
				return open(name, length);
			});
			return true;
		}
		catch (UnwantedException ex) {
			return false;
		}
	}

	CheckedFile content() {
		return this.temporary;
	}

	/**
	 * Make the received copy a file for any SQLite, and show it to the listener.
	 * @return whether the database exists and has tables
	 * @throws IOException if the copy is damaged, or is rejected by the listener
	 */
	boolean complete() throws IOException {
		if (!this.received) {
			return false;
		}
		try (CheckedFile file = this.temporary) {
			if (file.size() == 0 || !prepare(file)) {
				return false;
			}
		}
		this.listener.complete(this.database, this.temporary.path());
		return true;
	}

	/**
	 * Check the
	 * <a href="https://sqlite.org/fileformat2.html#the_database_header">header</a> and
	 * change it so that the database needs no write-ahead log and can be opened in a
	 * read-only directory.
	 * @return whether the schema table on the first page has rows
	 */
	private static boolean prepare(CheckedFile file) throws IOException {
		ByteBuffer page = ByteBuffer.allocate(HEADER_SIZE + 8);
		file.read(0, page.array(), 0, (int) Math.min(page.capacity(), file.size()));
		int pageSize = Short.toUnsignedInt(page.getShort(16));
		long size = Integer.toUnsignedLong(page.getInt(28)) * ((pageSize == 1) ? 65536 : pageSize);
		if (!page.slice(0, MAGIC.remaining()).equals(MAGIC) || file.size() != size) {
			throw new IOException("The node sent an incomplete or invalid SQLite database of " + file.size()
					+ " bytes; its header declares " + size);
		}
		byte rollbackJournal = 1;
		file.write(18, new byte[] { rollbackJournal, rollbackJournal }, 0, 2);
		return page.get(HEADER_SIZE) != LEAF || page.getShort(HEADER_SIZE + 3) != 0;
	}

	/**
	 * The engine merges the write-ahead log into the database and sends an empty one.
	 */
	private OutputStream open(String name, long length) throws IOException {
		if (!name.equals(this.database.value())) {
			if (length != 0) {
				throw new IOException("The node sent an unexpected file besides the database: " + name + " with "
						+ length + " bytes");
			}
			return OutputStream.nullOutputStream();
		}
		this.temporary.close();
		this.temporary = CheckedFile.create(this.temporary.path());
		return new FilterOutputStream(new PacedOutput(this.temporary.output(), this.temporary::force)) {

			private long written;

			@Override
			public void write(byte[] bytes, int offset, int count) throws IOException {
				this.out.write(bytes, offset, count);
				this.written += count;
				BackupFile.this.listener.progress(name, this.written, length);
			}

		};
	}

	/**
	 * Wait until the copy is on disk.
	 */
	void force() throws IOException {
		try (CheckedFile file = this.temporary) {
			file.force();
		}
	}

	/**
	 * Rename the copy to its final name. Replaces an existing file.
	 */
	void publish() throws IOException {
		Files.move(this.temporary.path(), this.target, StandardCopyOption.ATOMIC_MOVE,
				StandardCopyOption.REPLACE_EXISTING);
	}

	@Override
	public void close() throws IOException {
		this.temporary.close();
		Files.deleteIfExists(this.temporary.path());
	}

	/**
	 * Decides whether a copy is wanted.
	 */
	@FunctionalInterface
	interface Condition {

		boolean isMet() throws IOException;

	}

	private static final class UnwantedException extends IOException {

		private static final long serialVersionUID = 1L;

	}

}
