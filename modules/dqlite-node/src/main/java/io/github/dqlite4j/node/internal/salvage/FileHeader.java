package io.github.dqlite4j.node.internal.salvage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * The first 100 bytes of a SQLite database.
 */
final class FileHeader {

	private static final byte[] MAGIC = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

	/** The versions for a write-ahead log, no reserved bytes, and three constants. */
	private static final byte[] FORMAT = { 2, 2, 0, 64, 32, 32 };

	private static final int RESERVED_BYTES = 20;

	private static final int CHANGE_COUNTER = 24;

	private static final int PAGES = 28;

	private static final int FIRST_FREE_PAGE = 32;

	private static final int FREE_PAGES = 36;

	private static final int SCHEMA_FORMAT = 44;

	private static final int AUTO_VACUUM = 52;

	private static final int ENCODING = 56;

	private static final int INCREMENTAL_VACUUM = 64;

	/** The change counter at which the number of pages was right. */
	private static final int VALID_FOR = 92;

	private final ByteBuffer bytes = ByteBuffer.allocate(TreePage.FILE_HEADER);

	private final boolean isLost;

	/**
	 * Read the header, or make up that of a new database if the first page is lost.
	 */
	FileHeader(byte @Nullable [] firstPage) throws IOException {
		this.isLost = firstPage == null || !Arrays.equals(firstPage, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
		if (firstPage == null || this.isLost) {
			this.bytes.put(MAGIC)
				.putShort((short) TreePage.SIZE)
				.put(FORMAT)
				.putInt(SCHEMA_FORMAT, 4)
				.putInt(ENCODING, 1);
		}
		else if (firstPage[RESERVED_BYTES] != 0) {
			throw new IOException("its pages have reserved bytes, which the engine does not write");
		}
		else {
			this.bytes.put(firstPage, 0, TreePage.FILE_HEADER);
		}
	}

	boolean isLost() {
		return this.isLost;
	}

	int firstFreePage() {
		return this.bytes.getInt(FIRST_FREE_PAGE);
	}

	int freePages() {
		return this.bytes.getInt(FREE_PAGES);
	}

	boolean hasAutoVacuum() {
		return this.bytes.getInt(AUTO_VACUUM) != 0;
	}

	Charset encoding() {
		return switch (this.bytes.getInt(ENCODING)) {
			case 2 -> StandardCharsets.UTF_16LE;
			case 3 -> StandardCharsets.UTF_16BE;
			default -> StandardCharsets.UTF_8;
		};
	}

	/**
	 * Write the header of a copy that has no free pages and no auto_vacuum.
	 */
	void writeTo(byte[] firstPage, int pages) {
		ByteBuffer.wrap(firstPage)
			.put(this.bytes.array())
			.putInt(PAGES, pages)
			.putInt(FIRST_FREE_PAGE, 0)
			.putInt(FREE_PAGES, 0)
			.putInt(AUTO_VACUUM, 0)
			.putInt(INCREMENTAL_VACUUM, 0)
			.putInt(VALID_FOR, this.bytes.getInt(CHANGE_COUNTER));
	}

}
