package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.archive.internal.NameChecksum;
import io.github.dqlite4j.node.internal.raft.Entry;

/**
 * An object of a history. Its name says all of this but the size, so that a listing is
 * enough to plan a restore.
 *
 * @param kind what it holds
 * @param first its first entry; 0 for a whole base
 * @param last its last entry
 * @param earliest the lowest time of its entries, or 0 if none has data
 * @param latest the highest time; for a base, both are when the snapshot was written
 * @param mark the {@linkplain Entry#mark() mark} of the last entry of a log, or else 0
 * @param checksum of the history, the rest of the name and the content
 * @param size its bytes
 */
record Item(Kind kind, long first, long last, long earliest, long latest, long mark, int checksum, long size) {

	private static final Pattern NAME = Pattern.compile("(\\d{16}-){2}(\\d{1,18}-){3}[0-9a-f]{8}");

	static Item of(Kind kind, long first, long last, long time) {
		return new Item(kind, first, last, time, time, 0, 0, 0);
	}

	static Optional<Item> parse(Kind kind, String name, long size) {
		if (!NAME.matcher(name).matches()) {
			return Optional.empty();
		}
		String[] parts = name.split("-");
		return Optional.of(new Item(kind, Long.parseLong(parts[1]), Long.parseLong(parts[0]), Long.parseLong(parts[2]),
				Long.parseLong(parts[3]), Long.parseLong(parts[4]), HexFormat.fromHexDigits(parts[5]), size));
	}

	static String digits(long index) {
		return String.format(Locale.ROOT, "%016d", index);
	}

	/**
	 * Return this item with the checksum and size of a content.
	 */
	Item sealed(String history, CheckedFile content) throws IOException {
		CRC32C crc = beginChecksum(history);
		content.copyTo(new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
		return new Item(this.kind, this.first, this.last, this.earliest, this.latest, this.mark, (int) crc.getValue(),
				content.size());
	}

	/**
	 * Return a checksum that lacks only the content.
	 */
	CRC32C beginChecksum(String history) {
		return NameChecksum.begin(stem(history));
	}

	String name(String history) {
		return stem(history) + HexFormat.of().toHexDigits(this.checksum);
	}

	private String stem(String history) {
		return this.kind.folder(history) + "/" + digits(this.last) + "-" + digits(this.first) + "-" + this.earliest
				+ "-" + this.latest + "-" + this.mark + "-";
	}

	/**
	 * Return whether another source has another entry where this item ends.
	 */
	boolean contradicts(long otherMark) {
		return this.mark != 0 && otherMark != 0 && this.mark != otherMark;
	}

	/**
	 * Return whether this log has all entries of another, and more.
	 */
	boolean replaces(Item other) {
		return this.kind == Kind.LOG && other.kind == Kind.LOG && this.first <= other.first && other.last <= this.last
				&& this.last - this.first > other.last - other.first;
	}

	/**
	 * Return whether this is a base with only the changes since the one before its first
	 * entry.
	 */
	boolean isIncrement() {
		return this.kind == Kind.BASE && this.first > 0;
	}

	boolean hasData() {
		return this.latest > 0;
	}

	enum Kind {

		/** All databases after its last entry, or their changes up to it. */
		BASE,

		/** Consecutive entries. */
		LOG,

		/** The record that some of its entries did not reach the archive. */
		GAP;

		String folder(String history) {
			return history + "/" + name().toLowerCase(Locale.ROOT);
		}

	}

}
