package io.github.dqlite4j.jdbc.internal.schema;

import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The type of a column or an expression.
 *
 * @param kind what the values are
 * @param size the length of a text, the precision of a decimal, the bits of an integer,
 * or the digits after the seconds; negative if there is no limit
 * @param scale the scale of a decimal, or -1 if it is not fixed
 * @param keepsText whether a column of this type stores a numeric text as text
 * @param array the type of an array, or {@code null}; also for a bound array, which gets
 * it from its use
 * @param copied whether it is declared with {@link #COPIED}
 * @param width whether it is a {@linkplain WideDecimals wide decimal}
 * @param form the form that all its values have
 */
public record SqlType(Kind kind, int size, int scale, boolean keepsText, @Nullable ArrayType array, boolean copied,
		Width width, StoredForm form) {

	public static final SqlType UNKNOWN = of(Kind.UNKNOWN);

	/**
	 * The type of integers that are known to have 64 bits.
	 */
	public static final SqlType BIGINT = new SqlType(Kind.INTEGER, Long.SIZE, -1, false);

	/**
	 * The type of integers that PostgreSQL gives 32 bits.
	 */
	public static final SqlType INTEGER = new SqlType(Kind.INTEGER, Integer.SIZE, -1, false);

	/**
	 * The type {@code json}, whose text counts. Any other size means {@code jsonb}.
	 */
	public static final SqlType PLAIN_JSON = new SqlType(Kind.JSON, -2, -1, true);

	/**
	 * The prefix of types in views of history, and in an older table from
	 * {@code CREATE TABLE … AS}. A {@code COPIED_DATE} converts values like a
	 * {@code DATE}, but keeps one such as {@code 'none'} instead of refusing it. Earlier
	 * drivers go by its affinity.
	 */
	public static final String COPIED = "COPIED_";

	private static final Pattern SIZE = Pattern.compile("\\(\\s*+(\\d{1,9})\\s*+(?:,\\s*+(\\d{1,4})\\s*+)?\\)");

	private static final Pattern WHOLE = Pattern.compile("\\b(TINY|SMALL|MEDIUM|BIG)?INT(EGER)?\\b");

	private static final Pattern TEXT = Pattern.compile("CHAR|CLOB|TEXT");

	/**
	 * Create a type that is no array.
	 */
	public SqlType(Kind kind, int size, int scale, boolean keepsText) {
		this(kind, size, scale, keepsText, null, false, Width.OTHER, StoredForm.NONE);
	}

	/**
	 * Return the type of a kind without any limit.
	 */
	public static SqlType of(Kind kind) {
		return new SqlType(kind, -1, -1, false);
	}

	/**
	 * Return the type of decimals with a scale, or with any if that is -1.
	 */
	public static SqlType decimal(int scale) {
		return new SqlType(Kind.DECIMAL, -1, scale, false);
	}

	/**
	 * Return the type for a declaration such as {@code numeric(12, 2)}. It has a form
	 * only if it is {@linkplain StoredForm#marked marked}.
	 */
	public static SqlType declared(String declaration) {
		String plain = StoredForm.unmarked(declaration);
		SqlType type = named(plain);
		return declaration.startsWith(StoredForm.MARK) ? type.withForm(StoredForm.ofType(plain)) : type;
	}

	private static SqlType named(String declaration) {
		ArrayType array = ArrayType.declared(declaration);
		if (array != null) {
			return array.sqlType();
		}
		Matcher sizes = SIZE.matcher(declaration);
		boolean sized = sizes.find();
		int size = sized ? Integer.parseInt(sizes.group(1)) : -1;
		int scale = (sized && sizes.group(2) != null) ? Integer.parseInt(sizes.group(2)) : Math.min(size, 0);
		String name = sizes.replaceFirst(" ").replaceAll("[\\s\"'`]+", " ").strip().toUpperCase(Locale.ROOT);
		boolean copied = name.startsWith(COPIED);
		name = withoutCopied(name);
		size = (copied && name.equals("NUMERIC")) ? -1 : size;
		boolean keepsText = !name.contains("INT") && TEXT.matcher(name).find();
		CatalogType listed = CatalogType.named(name);
		Kind kind = switch (name) {
			case "DECIMAL_TEXT" -> Kind.DECIMAL;
			case "JSON_TEXT" -> Kind.JSON;
			case "UUID_TEXT" -> Kind.UUID;
			default -> (listed != null) ? ((listed == CatalogType.BIT && size > 1) ? Kind.UNKNOWN : listed.kind())
					: WHOLE.matcher(name).find() ? Kind.INTEGER : keepsText ? Kind.TEXT : Kind.UNKNOWN;
		};
		size = (kind == Kind.JSON && !JsonColumns.isJsonb(declaration)) ? PLAIN_JSON.size : size;
		return new SqlType(kind, (kind == Kind.INTEGER) ? bits(listed) : size, (kind == Kind.DECIMAL) ? scale : -1,
				keepsText, null, copied,
				(kind == Kind.DECIMAL && declaration.contains(WideDecimals.TYPE)) ? Width.WIDE : Width.OTHER,
				StoredForm.NONE);
	}

	/**
	 * Return the affinity of a declared type, by which SQLite converts what it stores.
	 */
	public static String affinity(String declaration) {
		String upper = declaration.toUpperCase(Locale.ROOT);
		if (upper.contains("INT")) {
			return "INTEGER";
		}
		if (TEXT.matcher(upper).find()) {
			return "TEXT";
		}
		if (upper.contains("BLOB") || upper.isEmpty() || upper.equals("ANY")) {
			return "BLOB";
		}
		return (upper.contains("REAL") || upper.contains("FLOA") || upper.contains("DOUB")) ? "REAL" : "NUMERIC";
	}

	/**
	 * Return this type for an expression that may pick its value from a copy.
	 */
	public SqlType copiedIf(boolean isCopied) {
		return new SqlType(this.kind, this.size, this.scale, this.keepsText, this.array, isCopied, this.width,
				this.form);
	}

	/**
	 * Return the name of a type without the prefix {@link #COPIED}.
	 */
	public static String withoutCopied(String name) {
		return name.startsWith(COPIED) ? name.substring(COPIED.length()) : name;
	}

	private static int bits(@Nullable CatalogType type) {
		if (type == CatalogType.INTEGER) {
			return Integer.SIZE;
		}
		return (type == CatalogType.TINYINT || type == CatalogType.SMALLINT) ? Short.SIZE : Long.SIZE;
	}

	/**
	 * Return the number of digits that every value has after the point.
	 * @return the number
	 */
	public int leastScale() {
		return Math.max(this.scale, 0);
	}

	/**
	 * Return whether this is a {@code COPIED_NUMERIC}, which rounds where a
	 * {@code NUMERIC} refuses.
	 */
	public boolean isCopiedNumeric() {
		return this.copied && this.kind == Kind.DECIMAL && !this.keepsText;
	}

	/**
	 * Return whether this is a {@code jsonb}, with its stored form or without.
	 */
	public boolean isJsonb() {
		return this.kind == Kind.JSON && this.size != PLAIN_JSON.size;
	}

	/**
	 * Return this decimal type with another width.
	 */
	public SqlType withWidth(Width other) {
		return new SqlType(this.kind, this.size, this.scale, this.keepsText, this.array, this.copied, other, this.form);
	}

	/**
	 * Return this type with another form of its values.
	 */
	public SqlType withForm(StoredForm other) {
		return new SqlType(this.kind, this.size, this.scale, this.keepsText, this.array, this.copied, this.width,
				other);
	}

	/**
	 * Return whether this is a {@linkplain WideDecimals wide decimal}, trimmed or not.
	 */
	public boolean isWide() {
		return this.width != Width.OTHER;
	}

	/**
	 * Return whether its width is {@link Width#TRIMMED}.
	 */
	public boolean isTrimmed() {
		return this.width == Width.TRIMMED;
	}

	/**
	 * Whether a type is a {@linkplain WideDecimals wide decimal}, and how it spells
	 * values.
	 */
	public enum Width {

		OTHER,

		/** Stores {@code 1.50} with its scale. */
		WIDE,

		/** Stores {@code 1.50} as {@code 1.5}, which a foreign key may need. */
		TRIMMED

	}

	/**
	 * What values are.
	 */
	public enum Kind {

		UNKNOWN, NULL, BOOLEAN, INTEGER, DECIMAL, DOUBLE, TEXT, UUID, JSON, ARRAY, BINARY,

		/** Bytes, for which any literal stands for bytes too. */
		BYTEA,

		DATE, TIME,

		/** A date and time without a zone. */
		TIMESTAMP,

		INSTANT,

		/** A parameter such as {@code Timestamp}: both a local time and an instant. */
		MOMENT,

		/** Only expressions have this kind. */
		INTERVAL;

		/**
		 * Return whether the values are numbers.
		 */
		public boolean isNumber() {
			return this == INTEGER || this == DECIMAL || this == DOUBLE;
		}

		/**
		 * Return whether the values are dates or times.
		 */
		public boolean isTemporal() {
			return this == DATE || this == TIME || this == TIMESTAMP || this == INSTANT || this == MOMENT;
		}

	}

}
