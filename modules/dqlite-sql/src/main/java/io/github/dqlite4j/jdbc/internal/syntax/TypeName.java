package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * A type as it is written, in a column or a cast.
 *
 * @param place the text, which is empty for a column without a type
 * @param words the words, without the schema before them
 * @param arguments what stands in its parentheses
 * @param array whether brackets or ARRAY follow it
 * @param irregular whether it has a schema, or words behind its parentheses, which SQLite
 * can't read
 */
public record TypeName(Place place, List<SqlToken> words, List<Place> arguments, boolean array, boolean irregular) {

	/**
	 * The types that generate values, with the types of those values.
	 */
	private static final Map<String, String> SERIALS = Map.of("SERIAL", "integer", "SERIAL4", "integer", "SMALLSERIAL",
			"smallint", "SERIAL2", "smallint", "BIGSERIAL", "bigint", "SERIAL8", "bigint", "IDENTITY", "bigint");

	private static final Set<String> SIGNS = Set.of("UNSIGNED", "SIGNED", "ZEROFILL");

	/**
	 * Read a declared type.
	 */
	public static TypeName parse(String declared) {
		return new TypeParser(new Cursor(declared, false)).ofColumn();
	}

	static Set<String> serials() {
		return SERIALS.keySet();
	}

	/**
	 * Return the words without those about the sign.
	 */
	public List<SqlToken> wordsWithoutSign() {
		return this.words.stream().filter((word) -> !SIGNS.contains(word.text().toUpperCase(Locale.ROOT))).toList();
	}

	/**
	 * Return the name in upper case, without size, sign and quotes.
	 */
	public String name() {
		return wordsWithoutSign().stream()
			.map((word) -> word.name().toUpperCase(Locale.ROOT))
			.collect(Collectors.joining(" "));
	}

	/**
	 * Return whether it allows no negative numbers.
	 */
	public boolean isUnsigned() {
		return this.words.stream().skip(1).anyMatch((word) -> word.is("UNSIGNED") || word.is("ZEROFILL"));
	}

	/**
	 * Return whether it has arguments.
	 */
	public boolean hasSize() {
		return !this.arguments.isEmpty();
	}

	/**
	 * Return the type of the values if this is a type such as SERIAL, or else
	 * {@code null}.
	 */
	public @Nullable String ofSerial() {
		return SERIALS.get(name());
	}

	/**
	 * Return the labels of {@code ENUM('a', 'b')}; none for other types.
	 */
	public List<String> labels() {
		return name().equals("ENUM")
				? this.arguments.stream().map((label) -> Identifier.parse(label.text()).text()).toList() : List.of();
	}

}
