package io.github.dqlite4j.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Some rows of a result. Answers {@link Request#query}. A result consists of one or more
 * batches of about 256 KiB (4 KiB from released engines) or one row; the end of a batch
 * tells whether it is the last.
 * <p>
 * Rows are read directly from the message, and a value is only decoded on request. The
 * batch is therefore only valid until the next message is read, unless it is
 * {@link #retain() retained}.
 */
public final class RowBatch implements Response {

	private static final long DONE = 0xffffffffffffffffL;

	private static final long MORE = 0xeeeeeeeeeeeeeeeeL;

	private static final long MIXER = 0x9e3779b97f4a7c15L;

	private final Columns columns;

	private final ValueType[] types;

	private final int[] offsets;

	private final int[] lengths;

	private byte[] buffer;

	private int position;

	/**
	 * The position of the current row.
	 */
	private int rowStart;

	private int end;

	private boolean empty = true;

	private boolean exhausted;

	private boolean last;

	private RowBatch(Columns columns, Frame frame) {
		int count = columns.names().size();
		this.columns = columns;
		this.types = new ValueType[count];
		this.offsets = new int[count];
		this.lengths = new int[count];
		this.buffer = frame.buffer();
		this.position = frame.offset() + columns.encodedLength();
		this.end = frame.offset() + frame.length();
	}

	private RowBatch(RowBatch other) {
		this.columns = other.columns;
		this.types = new ValueType[other.types.length];
		this.offsets = new int[other.types.length];
		this.lengths = new int[other.types.length];
		this.buffer = other.buffer;
		this.position = other.position;
		this.end = other.end;
	}

	/**
	 * Return a second cursor over the rows that were not read yet.
	 * @return the cursor, which is valid as long as this batch
	 */
	public RowBatch rest() {
		return new RowBatch(this);
	}

	/**
	 * Decode the first batch of a result.
	 * @param frame the message
	 * @return the batch
	 * @throws ProtocolException if the names of the columns are malformed
	 */
	static RowBatch first(Frame frame) throws ProtocolException {
		return new RowBatch(Columns.read(new BodyReader(frame), frame.buffer()), frame);
	}

	/**
	 * Decode the batch that follows this one.
	 * @param frame the message
	 * @return the next batch of the same result
	 * @throws ProtocolException if its columns differ from those of this one
	 */
	RowBatch following(Frame frame) throws ProtocolException {
		if (!this.columns.matches(frame)) {
			throw new ProtocolException("the columns of a result differ between its batches");
		}
		return new RowBatch(this.columns, frame);
	}

	/**
	 * Return the names of the columns.
	 * @return the names in order; empty if the statement returns no rows
	 */
	public List<String> columnNames() {
		return this.columns.names();
	}

	/**
	 * Move to the next row.
	 * @return whether there is one in this batch
	 * @throws ProtocolException if the row is malformed, or the batch is empty but not
	 * the last (the engine sends such batches endlessly if the column names exceed 4 KiB)
	 */
	public boolean next() throws ProtocolException {
		if (this.exhausted) {
			return false;
		}
		long word = wordAt(this.position);
		if (word == DONE || word == MORE) {
			finish(word == DONE);
			return false;
		}
		this.empty = false;
		readRow();
		return true;
	}

	private void finish(boolean done) throws ProtocolException {
		if (this.position + Words.WORD != this.end) {
			throw new ProtocolException("a batch of rows has unexpected bytes at its end");
		}
		if (!done && this.empty) {
			throw new ProtocolException("the server sends empty batches, because the column names exceed 4 KiB: "
					+ "select fewer columns or use shorter names");
		}
		this.last = done;
		this.exhausted = true;
	}

	/**
	 * Return a mark of the current row for {@link #moveTo(int)}. It is valid until the
	 * batch is retained.
	 * @return the mark
	 */
	public int mark() {
		return this.rowStart;
	}

	/**
	 * Move to a marked row.
	 * @param mark the mark of the row
	 * @throws ProtocolException never for a mark of this batch
	 */
	public void moveTo(int mark) throws ProtocolException {
		this.position = mark;
		readRow();
	}

	private void readRow() throws ProtocolException {
		this.rowStart = this.position;
		int count = this.types.length;
		int header = this.position;
		int at = header + Words.padded((count + 1) / 2);
		for (int i = 0; i < count; i++) {
			if (at > this.end) {
				throw new ProtocolException("a row ends in the middle");
			}
			int pair = this.buffer[header + (i >> 1)];
			ValueType type = ValueType.ofCode((((i & 1) == 0) ? pair : pair >> 4) & 0xf);
			this.types[i] = type;
			switch (type) {
				case TEXT, ISO8601 -> {
					int length = Words.textLength(this.buffer, at, this.end);
					this.offsets[i] = at;
					this.lengths[i] = length;
					at += Words.padded(length + 1);
				}
				case BLOB -> {
					long length = wordAt(at);
					at += Words.WORD;
					if (length < 0 || length > this.end - at) {
						throw new ProtocolException(
								"a BLOB of " + Long.toUnsignedString(length) + " bytes does not fit the message");
					}
					this.offsets[i] = at;
					this.lengths[i] = (int) length;
					at += Words.padded((int) length);
				}
				default -> {
					wordAt(at);
					this.offsets[i] = at;
					at += Words.WORD;
				}
			}
		}
		if (at > this.end || count == 0) {
			throw new ProtocolException("a row ends in the middle");
		}
		this.position = at;
	}

	/**
	 * Return whether this is the last batch of the result. Only known after
	 * {@link #next()} returned {@code false}.
	 * @return whether no further batch follows
	 */
	public boolean isLast() {
		return this.last;
	}

	/**
	 * Return whether this is the last batch of the result, without reading its rows.
	 * @return whether no further batch follows
	 * @throws ProtocolException if the batch has no end, or is empty but not the last
	 */
	public boolean endsResult() throws ProtocolException {
		if (this.exhausted) {
			return this.last;
		}
		long word = wordAt(this.end - Words.WORD);
		if (word == MORE && this.empty && this.position + Words.WORD == this.end) {
			finish(false);
		}
		if (word != DONE && word != MORE) {
			throw new ProtocolException("a batch of rows has no end");
		}
		return word == DONE;
	}

	/**
	 * Copy the rest of the message, so that this batch stays valid when the next message
	 * is read. The current row does not change. No other thread may use the batch
	 * meanwhile.
	 */
	public void retain() {
		int start = this.empty ? this.position : this.rowStart;
		this.buffer = Arrays.copyOfRange(this.buffer, start, this.end);
		for (int i = 0; i < this.offsets.length; i++) {
			this.offsets[i] -= start;
		}
		this.position -= start;
		this.rowStart -= start;
		this.end -= start;
	}

	/**
	 * Return the size of the rows after the current one.
	 * @return the number of bytes
	 */
	public int remaining() {
		return this.end - this.position;
	}

	/**
	 * Return the type of a value of the current row.
	 * @param column the column index, starting at 0
	 * @return the type
	 */
	public ValueType type(int column) {
		return this.types[column];
	}

	/**
	 * Return an INTEGER, UNIXTIME or BOOLEAN of the current row.
	 * @param column the column index, starting at 0
	 * @return the number
	 */
	public long getLong(int column) {
		return Words.getLong(this.buffer, this.offsets[column]);
	}

	/**
	 * Return a FLOAT of the current row.
	 * @param column the column index, starting at 0
	 * @return the number
	 */
	public double getDouble(int column) {
		return Double.longBitsToDouble(getLong(column));
	}

	/**
	 * Return a TEXT or ISO8601 of the current row. The engine can store invalid UTF-8,
	 * which is decoded as U+FFFD.
	 * @param column the column index, starting at 0
	 * @return the text
	 */
	public String getText(int column) {
		return new String(this.buffer, this.offsets[column], this.lengths[column], StandardCharsets.UTF_8);
	}

	/**
	 * Return the bytes of a BLOB, TEXT or ISO8601 of the current row.
	 * @param column the column index, starting at 0
	 * @return a copy of the bytes
	 */
	public byte[] getBytes(int column) {
		int offset = this.offsets[column];
		return Arrays.copyOfRange(this.buffer, offset, offset + this.lengths[column]);
	}

	/**
	 * Return the length of a BLOB, TEXT or ISO8601 of the current row.
	 * @param column the column index, starting at 0
	 * @return the number of bytes
	 */
	public int getLength(int column) {
		return this.lengths[column];
	}

	/**
	 * Add the types and values of the current row to a checksum.
	 * @param sum the checksum of the rows before it
	 * @return the new checksum
	 */
	public long checksum(long sum) {
		long mixed = sum;
		for (int i = 0; i < this.types.length; i++) {
			ValueType type = this.types[i];
			int length = switch (type) {
				case TEXT, ISO8601, BLOB -> this.lengths[i];
				case NULL -> 0;
				default -> Words.WORD;
			};
			mixed = mix(mixed, (long) length << Byte.SIZE | type.code());
			for (int at = 0; at < length; at += Words.WORD) {
				// the padding of a BLOB is arbitrary
				int padding = Math.max(at + Words.WORD - length, 0);
				mixed = mix(mixed, Words.getLong(this.buffer, this.offsets[i] + at) << padding * Byte.SIZE);
			}
		}
		return mixed;
	}

	private static long mix(long sum, long word) {
		long product = (sum ^ word) * MIXER;
		return product ^ product >>> Integer.SIZE;
	}

	private long wordAt(int at) throws ProtocolException {
		if (at + Words.WORD > this.end) {
			throw new ProtocolException("a batch of rows has no end");
		}
		return Words.getLong(this.buffer, at);
	}

}
