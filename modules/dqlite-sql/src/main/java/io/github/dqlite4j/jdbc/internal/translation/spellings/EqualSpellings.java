package io.github.dqlite4j.jdbc.internal.translation.spellings;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.OtherSpellings;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;
import io.github.dqlite4j.jdbc.internal.values.IpAddresses;

/**
 * Lets a literal or parameter find a boolean, a UUID, an IP address or a padded text that
 * a column holds in another spelling. The spellings are listed, so an index finds them
 * too.
 * <p>
 * {@code done = 'true'} becomes {@code done IN (1, 'true', 't', 'T', …)}.
 */
public final class EqualSpellings {

	private static final int UUID_BYTES = 16;

	private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	private EqualSpellings() {
	}

	/**
	 * Return whether to look for a value in several spellings. A column
	 * {@code BINARY(16)} has the text of a UUID from the driver, and its bytes from a
	 * script for MySQL.
	 */
	public static boolean apply(Context context, Value column, Value value) throws SQLException {
		if (isAddress(column)) {
			return (value.is(Kind.TEXT) || value.is(Kind.BINARY)) && value.known() != null && !context.isStored()
					&& !context.isDefinition();
		}
		if (column.column() == null || !value.is(Kind.TEXT) || value.known() == null || context.isStored()) {
			return false;
		}
		if (column.is(Kind.TEXT)) {
			return PaddedTexts.apply(context, column, value);
		}
		String literal = value.text();
		if (column.is(Kind.BINARY)) {
			return column.type().size() == UUID_BYTES && (literal == null || UUID.matcher(literal).matches());
		}
		return (column.is(Kind.BOOLEAN) || column.is(Kind.UUID)) && !context.isDefinition()
				&& (literal != null || isOther(context, value.known(), column.kind()));
	}

	/**
	 * Return whether a literal or parameter is a text in another spelling than a column
	 * of a kind stores.
	 */
	public static boolean isOther(Context context, Value.Known known, Kind kind) {
		if (context.isInSchema()) {
			return false;
		}
		if (known.parameter() > 0) {
			return context.arguments().isOtherSpelling(known.parameter(), kind);
		}
		return OtherSpellings.isOther(known.literal(), kind)
				|| kind.isTemporal() && known.literal() instanceof String text
						&& !text.equals(TimeLiterals.standard(SqlLiterals.text(text)).text());
	}

	/**
	 * Return the condition that a column has a value.
	 */
	public static String test(Context context, Value column, Value value) throws SQLException {
		return column.sql() + " IN (" + items(context, column, value) + ")";
	}

	/**
	 * Return {@code =} or {@code <>} as one IN, or {@code null} if it needs no spellings.
	 */
	public static @Nullable String compare(Context context, Value left, String operator, Value right)
			throws SQLException {
		Value column = (left.column() != null) ? left : right;
		Value value = (left.column() != null) ? right : left;
		if (!operator.equals("=") && !operator.equals("<>") || !apply(context, column, value)) {
			return null;
		}
		return "(" + column.sql() + (operator.equals("=") ? " IN (" : " NOT IN (") + items(context, column, value)
				+ "))";
	}

	private static String items(Context context, Value column, Value value) throws SQLException {
		return String.join(", ", isAddress(column) ? addresses(context, value) : list(context, column.type(), value));
	}

	private static boolean isAddress(Value value) {
		return value.column() != null
				&& (value.column().lacksForm(StoredForm.INET) || value.column().lacksForm(StoredForm.CIDR));
	}

	private static Set<String> addresses(Context context, Value value) throws SQLException {
		Set<String> items = new LinkedHashSet<>(List.of(value.sql()));
		for (UnaryOperator<Object> form : List.<UnaryOperator<Object>>of(IpAddresses::text, IpAddresses::bytes,
				IpAddresses::utf8)) {
			items.add(context.derive(value, (given) -> form.apply(TypedText.plain(given))));
		}
		return items;
	}

	/**
	 * Return the spellings of a literal or parameter.
	 */
	static List<String> list(Context context, SqlType type, Value value) throws SQLException {
		if (type.kind() == Kind.TEXT) {
			return PaddedTexts.spellings(context, type.size(), value);
		}
		if (type.kind() == Kind.BINARY) {
			return List.of(value.sql(), context.derive(value, EqualSpellings::uuidBytes));
		}
		Value standard = type.kind().isTemporal() ? TimeLiterals.standard(value) : value;
		if (standard != value) {
			return Stream.concat(list(context, type, standard).stream(), Stream.of(SqlLiterals.of(value.text())))
				.toList();
		}
		Slot.Conversion stored = once(new StoredValues(type, "the value in the comparison", true));
		Set<String> items = new LinkedHashSet<>(List.of(context.derive(value, stored)));
		if (type.kind() != Kind.INSTANT || context.slots().isInUtc()) {
			// as it is written, an instant is one of UTC
			items.add(value.sql());
		}
		for (UnaryOperator<Object> spelling : OtherSpellings.of(type.kind())) {
			items.add(context.derive(value, (given) -> spelling.apply(Objects.requireNonNull(stored.apply(given)))));
		}
		return List.copyOf(items);
	}

	/**
	 * Each spelling is derived from the stored form, which need not be calculated again.
	 */
	private static Slot.Conversion once(Slot.Conversion conversion) {
		AtomicReference<Map.Entry<Object, Object>> last = new AtomicReference<>();
		return (given) -> {
			Map.Entry<Object, Object> known = last.get();
			if (known == null || known.getKey() != given) {
				known = Map.entry(given, Objects.requireNonNull(conversion.apply(given)));
				last.set(known);
			}
			return known.getValue();
		};
	}

	/**
	 * Let the operands of a test for equality find all spellings.
	 * @param listed whether all but the first are items of IN
	 */
	public static List<String> forms(Context context, List<Value> operands, List<String> forms, boolean listed)
			throws SQLException {
		List<String> result = new ArrayList<>(forms);
		for (int i = 0; i < operands.size(); i++) {
			Value value = operands.get(i);
			Value column = operands.get((i == 0 && operands.size() == 2) ? 1 : 0);
			if (apply(context, column, value)) {
				result.set(i, (listed && i > 0) ? items(context, column, value) : column.is(Kind.BINARY)
						? asBytesOrText(context, column, value)
						: "iif(" + test(context, column, value) + ", " + column.sql() + ", " + forms.get(i) + ")");
			}
		}
		return result;
	}

	private static String asBytesOrText(Context context, Value column, Value value) throws SQLException {
		return "CASE typeof(" + column.sql() + ") WHEN 'blob' THEN " + context.derive(value, EqualSpellings::uuidBytes)
				+ " ELSE " + value.sql() + " END";
	}

	private static Object uuidBytes(Object value) {
		Object plain = TypedText.plain(value);
		return (plain instanceof String text && UUID.matcher(text).matches())
				? HexFormat.of().parseHex(text.replace("-", "")) : plain;
	}

}
