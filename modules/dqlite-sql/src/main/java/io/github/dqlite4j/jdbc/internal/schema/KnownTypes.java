package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import org.jspecify.annotations.Nullable;

/**
 * The names that a new column may have as its type. SQLite accepts any name, and for one
 * that it does not know it stores the text {@code '007'} as 7.
 * <p>
 * Besides those of {@link CatalogType}, these are the types of other databases whose
 * values are only kept. If such a value can look like a number, the stored name gets an
 * ending that stops the conversion: {@code bit(8)} becomes {@code BIT_BLOB(8)}.
 */
public final class KnownTypes {

	/** The ending of a type whose values SQLite leaves as they are. */
	public static final String UNCONVERTED = "_BLOB";

	/** The types that get that ending. */
	public static final List<String> KEPT = List.of("BIT", "VARBIT", "TSVECTOR", "TSQUERY", "JSONPATH", "NAME",
			"MACADDR8", "GEOMETRY", "GEOGRAPHY", "LTREE", "LQUERY", "CUBE", "SEG", "ISBN", "ISBN13", "EAN13", "MONEY",
			"JAVA_OBJECT", "OBJECT", "OTHER", "SQL_VARIANT");

	/**
	 * The other words, for numbers or for values that never look like one.
	 */
	private static final Pattern OTHERS = Pattern.compile(String.join("|",
			// SQLite's own rules, and the stored names of the driver
			"NUM|U?(TINY|SMALL|MEDIUM|MIDDLE|BIG|LONG)?INT(EGER)?\\d*|(BINARY_)?(FLOAT|DOUBLE)\\d*|(UN)?SIGNED",
			"N?(TINY|MEDIUM|LONG)?N?(VAR)?(CHAR|TEXT|CLOB|BLOB)\\d?|\\w+_(TEXT|BLOB)",
			// PostgreSQL and its usual extensions
			"(SMALL)?MONEY|SERIAL\\d|INTERVAL|OID|XML|(INT[48]|NUM|TS|TSTZ|DATE)(MULTI)?RANGE",
			"POINT|LINE|LSEG|BOX([23]D)?|PATH|POLYGON|CIRCLE|PG_LSN|(PG|TXID)_SNAPSHOT|[CTX]ID|XID8|(INT2|OID)VECTOR",
			"REG(CLASS|COLLATION|CONFIG|DICTIONARY|NAMESPACE|OPER|OPERATOR|PROC|PROCEDURE|ROLE|TYPE)|REFCURSOR",
			"HSTORE|LO|VECTOR|HALFVEC|SPARSEVEC",
			// MySQL, H2, and what Liquibase passes on from others
			"(MULTI)?(POINT|LINESTRING|POLYGON)|GEOM(ETRY)?COLLECTION|ENUM|FIXED|DECIMAL\\d+|DECFLOAT|IDENTITY",
			"VARCHAR_CASESENSITIVE|IMAGE|UNIQUEIDENTIFIER|ROW|ARRAY"));

	private KnownTypes() {
	}

	/**
	 * Return whether a declared type is the name of no type. One known word is enough, as
	 * in {@code NATIONAL VARCHAR}.
	 */
	public static boolean isUnknown(String declared) {
		String name = SqlType.withoutCopied(TypeName.parse(declared).name());
		return CatalogType.named(name) == null && ArrayType.declared(declared) == null && Stream.of(name.split(" "))
			.noneMatch(
					(word) -> CatalogType.named(word) != null || KEPT.contains(word) || OTHERS.matcher(word).matches());
	}

	/**
	 * Return the type to store for one that SQLite would misread, or else {@code null}.
	 */
	public static @Nullable String stored(TypeName type) {
		String name = type.name().replace("BIT VARYING", "VARBIT");
		String size = (type.arguments().size() == 1 && type.arguments().get(0).text().matches("\\d+"))
				? "(" + type.arguments().get(0).text() + ")" : "";
		return switch (name) {
			case "XML" -> "XML_TEXT";
			case "STRING" -> (size.isEmpty() ? "TEXT" : "VARCHAR") + size;
			case "OID" -> name + UNCONVERTED;
			// one bit is a boolean
			case "BIT" -> size.matches("|\\([01]\\)") ? null : name + UNCONVERTED + size;
			default -> KEPT.contains(name) ? name + UNCONVERTED + size : null;
		};
	}

}
