package io.github.dqlite4j.jdbc.internal.schema;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.EndOfType;

/**
 * What was declared for a primary key of one whole number, or for an identity column.
 * <p>
 * Such a key is only SQLite's rowid if its type is {@code INTEGER}. It then has 64 bits,
 * and the engine makes up a value for NULL, whatever its constraints say. So a comment
 * before the type keeps the declaration, and the driver obeys that:
 * {@code id bigint PRIMARY KEY} is stored as
 * <code>id /&#42; declared key: bigint &#42;/ INTEGER PRIMARY KEY</code>. A key without
 * the comment is SQLite's own.
 *
 * @param type {@code smallint}, {@code integer} or {@code bigint}
 * @param generation how it gets its values
 */
public record DeclaredId(String type, Generation generation) {

	/**
	 * The beginning of the comment of a rowid. The type follows.
	 */
	public static final String KEY = "/* declared key: ";

	private static final String OTHER = "/* declared: ";

	private static final Pattern COMMENT = Pattern
		.compile("/\\* declared(?: key)?: (smallint|integer|bigint)( serial| by default| always|) \\*/");

	private static final Map<String, String> TYPES = Map.of("SMALLINT", "smallint", "INT2", "smallint", "INTEGER",
			"integer", "INT", "integer", "INT4", "integer", "BIGINT", "bigint", "INT8", "bigint");

	/**
	 * Return what a stored column has kept, or {@code null}.
	 */
	public static @Nullable DeclaredId of(TableDefinition.Column column) {
		Matcher comment = COMMENT.matcher(column.type().place().isEmpty() ? "" : column.beforeType());
		return comment.find() ? new DeclaredId(comment.group(1), Generation.of(comment.group(2))) : null;
	}

	/**
	 * Return the declaration of a type without generated values, or {@code null} if
	 * PostgreSQL has no such type of whole numbers.
	 */
	public static @Nullable DeclaredId ofType(TypeName type) {
		String name = (type.array() || type.hasSize() || type.isUnsigned()) ? null : TYPES.get(type.name());
		return (name != null) ? new DeclaredId(name, Generation.NONE) : null;
	}

	/**
	 * Return what a column of the application's statement declares, or {@code null} if
	 * PostgreSQL lacks that. The {@code AUTO_INCREMENT} and {@code IDENTITY} of other
	 * databases also replace NULL, as SQLite does.
	 */
	public static @Nullable DeclaredId written(TableDefinition.Column column) {
		Constraint.Identity identity = column.identity();
		DeclaredId plain = ofType(column.type());
		if (identity == null) {
			return plain;
		}
		String words = identity.place().text().toUpperCase(Locale.ROOT);
		String ofSerial = column.type().ofSerial();
		if (ofSerial != null && !words.startsWith("IDENTITY")) {
			return new DeclaredId(ofSerial, Generation.SERIAL);
		}
		return (plain == null || identity.onNull() || !words.startsWith("GENERATED")) ? null
				: plain.with(words.matches("(?s)GENERATED\\s+ALWAYS.*") ? Generation.ALWAYS : Generation.BY_DEFAULT);
	}

	/**
	 * Return the type that a stored column has to the application.
	 * @param isRowId whether it is the alias of the rowid
	 */
	public static String typeOf(TableDefinition.Column column, boolean isRowId) {
		DeclaredId declared = of(column);
		return (declared != null) ? declared.type : isRowId ? "BIGINT" : column.declaredType();
	}

	/**
	 * Return the alias of the rowid if the engine numbers the rows that leave it out, or
	 * else {@code null}.
	 */
	public static TableDefinition.@Nullable Column numberedKey(TableDefinition table) {
		TableDefinition.Column alias = table.rowidAlias();
		DeclaredId declared = (alias != null) ? of(alias) : null;
		return (alias == null || declared == null || declared.isGenerated() && alias.defaultValue() == null) ? alias
				: null;
	}

	/**
	 * Return the largest value of the rowid of a table.
	 */
	public static long largestId(TableDefinition table) {
		TableDefinition.Column alias = table.rowidAlias();
		DeclaredId declared = (alias != null) ? of(alias) : null;
		return (declared != null) ? declared.largest() : Long.MAX_VALUE;
	}

	/**
	 * Return the comments before a type without that of a declaration.
	 */
	public static String withoutComment(String beforeType) {
		return COMMENT.matcher(beforeType).replaceAll("");
	}

	/**
	 * Return whether a clause is an {@link #endCheck}.
	 */
	public static boolean isEndCheck(Constraint clause) {
		return clause.kind() == Constraint.Kind.CHECK && EndOfType.isCheck(clause.main().text());
	}

	/**
	 * Return this type with another generation.
	 */
	public DeclaredId with(Generation other) {
		return new DeclaredId(this.type, other);
	}

	/**
	 * Return whether it is a serial or identity column.
	 */
	public boolean isGenerated() {
		return this.generation != Generation.NONE;
	}

	/**
	 * Return the largest value of the type.
	 */
	public long largest() {
		return Long.MAX_VALUE >> (Long.SIZE - SqlType.declared(this.type).size());
	}

	/**
	 * Return the comment, which stands before the type.
	 * @param isRowId whether the column is the alias of the rowid
	 */
	public String comment(boolean isRowId) {
		return (isRowId ? KEY : OTHER) + this.type + this.generation.words + " */";
	}

	/**
	 * Return the clause that stops the engine's counter at the end of the type, whose
	 * values the driver does not see. It is empty for 64 bits.
	 */
	public String endCheck(String column) {
		return (largest() == Long.MAX_VALUE) ? "" : EndOfType.check(column, largest());
	}

	/**
	 * How a column gets the values that an INSERT leaves out.
	 */
	public enum Generation {

		/** From its default, if it has one. */
		NONE(""),

		SERIAL(" serial"), BY_DEFAULT(" by default"), ALWAYS(" always");

		private final String words;

		Generation(String words) {
			this.words = words;
		}

		private static Generation of(String words) {
			return valueOf(words.isEmpty() ? "NONE" : words.strip().replace(' ', '_').toUpperCase(Locale.ROOT));
		}

	}

}
