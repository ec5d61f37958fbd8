package io.github.dqlite4j.benchmarks.wide;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.LongStream;

import io.github.dqlite4j.benchmarks.wide.data.Schema;
import org.springframework.util.DigestUtils;

/**
 * The source of one operation's parameters. It gives both sides the same.
 */
public final class Draw {

	/**
	 * Consecutive operations go through this many variants, such as a common and a rare
	 * value. Each counts the same in the time of a row.
	 */
	static final int VARIANTS = 2;

	private final Schema schema;

	private final int size;

	private final int number;

	private final SplittableRandom random;

	Draw(Schema schema, int size, String kind, int number) {
		this(schema, size, number, new SplittableRandom(((long) kind.hashCode() << 32) + number));
	}

	private Draw(Schema schema, int size, int number, SplittableRandom random) {
		this.schema = schema;
		this.size = size;
		this.number = number;
		this.random = random;
	}

	/**
	 * Return a source for another thread.
	 */
	Draw split() {
		return new Draw(this.schema, this.size, this.number, this.random.split());
	}

	/**
	 * Return the number of the operation, which counts from 0.
	 */
	public int number() {
		return this.number;
	}

	/**
	 * Return the value for this operation's variant. Use it for values that differ in
	 * their cost.
	 */
	public <T> T either(T first, T second) {
		return (this.number % VARIANTS == 0) ? first : second;
	}

	/**
	 * Return any of some values that cost about the same.
	 */
	public String any(String... values) {
		return values[below(values.length)];
	}

	/**
	 * Return a number from 0 up to a bound, which is excluded.
	 */
	public int below(int bound) {
		return this.random.nextInt(bound);
	}

	/**
	 * Return the number of rows with which a table began.
	 */
	public int rows(String table) {
		return this.schema.rows(table, this.size);
	}

	/**
	 * Return the number of a row of a table, which is also its ID.
	 */
	public long id(String table) {
		return 1 + below(rows(table));
	}

	/**
	 * Return different IDs of a table, in ascending order.
	 */
	public List<Long> ids(String table, int count) {
		return LongStream.generate(() -> id(table)).distinct().limit(count).sorted().boxed().toList();
	}

	/**
	 * Return the ID of one of the accounts to which tickets are assigned.
	 */
	public long agent() {
		return 1 + below(rows("account") / 10);
	}

	/**
	 * Return the ID of the largest project, or in the other variant that of a small one.
	 */
	public long project() {
		return either(1L, 2L + below(rows("project") - 1));
	}

	/**
	 * Return the start of a day of the help desk's two years, at least 90 days before
	 * their end.
	 */
	public OffsetDateTime time() {
		return LocalDate.of(2024, 1, 1).plusDays(below(640)).atStartOfDay().atOffset(ZoneOffset.UTC);
	}

	/**
	 * Return the first day of a month from 2019 to 2023, which the wholesaler has rows
	 * for.
	 */
	public LocalDate month() {
		return LocalDate.of(2019, 1, 1).plusMonths(below(60));
	}

	/**
	 * Return an amount below 10,000, with cents.
	 */
	public BigDecimal amount() {
		return BigDecimal.valueOf(below(1_000_000), 2);
	}

	/**
	 * Return a UUID that no table has yet.
	 */
	public UUID newUuid() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	/**
	 * Return the hash from which a row of a table has its key or name.
	 */
	public String hash(String table) {
		return hash(table, id(table));
	}

	/**
	 * Return the UUID of a row of a table.
	 */
	public UUID uuid(String table) {
		return uuid(table, id(table));
	}

	/**
	 * Return the UUID of the row with a number.
	 */
	public static UUID uuid(String table, long row) {
		ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(hash(table, row)));
		return new UUID(bytes.getLong(), bytes.getLong());
	}

	private static String hash(String table, long row) {
		return DigestUtils.md5DigestAsHex((table + row).getBytes(StandardCharsets.UTF_8));
	}

}
