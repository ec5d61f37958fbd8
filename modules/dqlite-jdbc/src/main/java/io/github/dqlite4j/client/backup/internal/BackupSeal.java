package io.github.dqlite4j.client.backup.internal;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.internal.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * The checksums and the origin of a backup. They are text in a block after the last page
 * of its SQLite file, which SQLite does not read, so they stay with every copy of the
 * file. A fixed value of the header's change counter says that the block must be there.
 * SQLite counts on from it when it changes the file, which tells a change from damage.
 *
 * @param cluster the identity of the cluster, or {@code null} if it had none
 * @param pages the SHA-256 of all that comes before the block
 * @param sequences the SHA-256 of the file with the counters, or {@code null} if the
 * backup has none
 * @param branches the SHA-256 of the file with the branches, or {@code null} if the
 * backup has none
 */
public record BackupSeal(@Nullable String cluster, String pages, @Nullable String sequences,
		@Nullable String branches) {

	private static final String FORMAT = "4";

	private static final String FIRST_LINE = "# dqlite4j backup\n";

	/**
	 * The change counter of a sealed file: far more transactions than a file ever has.
	 */
	private static final int MARK = 0xDB040000;

	private static final int MOST_CHANGES = 1 << 24;

	private static final int SMALLEST_BLOCK = 4096;

	private static final int SHA_256_DIGITS = 64;

	/**
	 * Mark the header of a copy. The checksums are computed afterwards.
	 */
	public static void mark(CheckedFile file) throws IOException {
		try (file) {
			for (int offset : new int[] { Header.CHANGES, Header.VALID_FOR }) {
				file.write(offset, ByteBuffer.allocate(Integer.BYTES).putInt(MARK).array(), 0, Integer.BYTES);
			}
		}
	}

	/**
	 * Append this seal to the marked file for which it was computed.
	 */
	public void appendTo(CheckedFile file) throws IOException {
		try (file) {
			byte[] start = new byte[Header.SIZE];
			file.read(0, start, 0, start.length);
			Header header = Header.of(ByteBuffer.wrap(start));
			String text = FIRST_LINE + line("format", FORMAT) + line("cluster", this.cluster)
					+ line("pages", this.pages) + line("sequences", this.sequences) + line("branches", this.branches);
			text += "\n".repeat(header.blockSize() - SHA_256_DIGITS - text.length());
			byte[] block = (text + checksumOf(text)).getBytes(StandardCharsets.ISO_8859_1);
			file.write(header.size(), block, 0, block.length);
		}
	}

	private static String line(String key, @Nullable String value) {
		return (value != null) ? key + "=" + value + "\n" : "";
	}

	/**
	 * Read the seal of a file, without comparing it with the content.
	 * @return the seal; {@code null} for a backup of an earlier format, one that
	 * {@linkplain #wasChanged was changed}, and any other file
	 * @throws IOException if the seal is damaged or cut off, or has a later format
	 */
	public static @Nullable BackupSeal read(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file)) {
			Header header = Header.of(channel);
			if (header.changes() != MARK && header.validFor() != MARK) {
				return null;
			}
			if (channel.size() != header.size() + header.blockSize()) {
				throw damaged(file, "it has " + channel.size() + " bytes, but its header declares "
						+ (header.size() + header.blockSize()));
			}
			String block = new String(read(channel, header.size(), header.blockSize()).array(),
					StandardCharsets.ISO_8859_1);
			String text = block.substring(0, block.length() - SHA_256_DIGITS);
			if (!block.endsWith(checksumOf(text))) {
				throw damaged(file, "the block with its checksum can't be read");
			}
			Properties values = new Properties();
			values.load(new StringReader(text));
			if (!FORMAT.equals(values.getProperty("format"))) {
				throw new IOException("The file " + file + " has format " + values.getProperty("format")
						+ ", but this release reads formats up to " + FORMAT + ": use the release that has written it");
			}
			return new BackupSeal(values.getProperty("cluster"), values.getProperty("pages", ""),
					values.getProperty("sequences"), values.getProperty("branches"));
		}
	}

	/**
	 * Return whether a file had a seal, and SQLite has written to it since.
	 */
	public static boolean wasChanged(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file)) {
			Header header = Header.of(channel);
			int changes = header.changes() - MARK;
			return header.changes() == header.validFor() && changes > 0 && changes < MOST_CHANGES;
		}
	}

	/**
	 * Compare the file that has this seal with its checksum.
	 * @return the file, to read what was compared
	 * @throws IOException if they differ
	 */
	public CheckedFile verify(Path file) throws IOException {
		AtomicLong left = new AtomicLong();
		try (FileChannel channel = FileChannel.open(file)) {
			left.set(Header.of(channel).size());
		}
		MessageDigest digest = Sha256.newDigest();
		CheckedFile content = CheckedFile.of(file, (bytes) -> {
			int count = (int) Math.min(left.get(), bytes.remaining());
			left.addAndGet(-count);
			digest.update(bytes.limit(count));
		});
		if (!HexFormat.of().formatHex(digest.digest()).equals(this.pages)) {
			throw damaged(file, "it does not match its checksum");
		}
		return content;
	}

	/**
	 * Compare another file of the backup with its checksum.
	 * @param part the file with the counters or the branches
	 * @param checksum what the seal has for it
	 * @return the file, to read what was compared; {@code null} if the backup has none
	 * @throws IOException if the backup has such a file, and it is missing or differs
	 */
	public static @Nullable CheckedFile verifyPart(Path part, @Nullable String checksum) throws IOException {
		if (checksum == null) {
			return null;
		}
		if (!Files.exists(part)) {
			throw new IOException("The file " + part + " is missing");
		}
		MessageDigest digest = Sha256.newDigest();
		CheckedFile content = CheckedFile.of(part, digest::update);
		if (!checksum.equals(HexFormat.of().formatHex(digest.digest()))) {
			throw new IOException(
					"The file " + part + " is damaged or belongs to another backup: it does not match its checksum");
		}
		return content;
	}

	private static IOException damaged(Path file, String finding) {
		return new IOException("The file " + file + " is damaged: " + finding);
	}

	private static String checksumOf(String text) {
		return HexFormat.of().formatHex(Sha256.newDigest().digest(text.getBytes(StandardCharsets.ISO_8859_1)));
	}

	/**
	 * Read bytes. Those after the end of the file are zero.
	 */
	private static ByteBuffer read(FileChannel channel, long position, int length) throws IOException {
		ByteBuffer bytes = ByteBuffer.allocate(length);
		int count = 0;
		while (bytes.hasRemaining() && count >= 0) {
			count = channel.read(bytes, position + bytes.position());
		}
		return bytes;
	}

	/**
	 * Fields of the
	 * <a href="https://sqlite.org/fileformat2.html#the_database_header">header</a>.
	 *
	 * @param size the bytes of all pages
	 * @param blockSize the bytes of a seal, which are whole pages
	 * @param changes the change counter
	 * @param validFor its second copy
	 */
	private record Header(long size, int blockSize, int changes, int validFor) {

		private static final int SIZE = 100;

		private static final int CHANGES = 24;

		private static final int VALID_FOR = 92;

		static Header of(FileChannel channel) throws IOException {
			return of(read(channel, 0, SIZE));
		}

		static Header of(ByteBuffer bytes) {
			int declared = Short.toUnsignedInt(bytes.getShort(16));
			int pageSize = (declared == 1) ? 65536 : declared;
			return new Header(Integer.toUnsignedLong(bytes.getInt(28)) * pageSize, Math.max(pageSize, SMALLEST_BLOCK),
					bytes.getInt(CHANGES), bytes.getInt(VALID_FOR));
		}

	}

}
