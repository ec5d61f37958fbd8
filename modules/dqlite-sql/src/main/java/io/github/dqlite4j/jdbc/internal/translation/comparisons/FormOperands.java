package io.github.dqlite4j.jdbc.internal.translation.comparisons;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.casts.FormCasts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Reals;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;
import io.github.dqlite4j.jdbc.internal.values.NetworkAddress;

/**
 * Gives the values beside a {@code real}, a {@code char(n)} or an address its
 * {@link StoredForm}, where PostgreSQL gives them its type. The engine then compares what
 * is stored, and so uses its indexes.
 * <p>
 * {@code ip = '2001:DB8:0::1'} becomes {@code ip = '2001:db8::1'}.
 */
public final class FormOperands {

	private static final String COMPARED = "the value in the comparison";

	private static final String CHOSEN = "the expression";

	private FormOperands() {
	}

	/**
	 * Return the operands of a comparison.
	 */
	static List<Value> compared(Context context, List<Value> operands) throws SQLException {
		StoredForm form = formOf(operands.stream().filter((value) -> value.known() == null).toList());
		if (form == StoredForm.NONE) {
			return operands.stream().map((value) -> inOneSpelling(context, value)).toList();
		}
		List<Value> alike = new ArrayList<>();
		for (Value value : operands) {
			alike.add((value.type().form() == form) ? value : beside(context, form, CharValues.trimmed(value)));
		}
		return alike;
	}

	/**
	 * Return a value that the engine can compare with others of its type. Only the SQL of
	 * Hibernate gets here with an interval or a time with a zone, and it fails at a row
	 * that has another spelling than Hibernate's.
	 */
	static Value inOneSpelling(Context context, Value value) {
		Table.Column column = value.column();
		FormlessType type = FormlessType.of(column);
		if (column == null || type == null || !type.isMapped() || context.isDefinition()) {
			return CharValues.trimmed(value);
		}
		String isOther = (type == FormlessType.INTERVAL) ? "typeof(" + value.sql() + ") = 'text'"
				: value.sql() + " NOT GLOB '??:??:??.?????????Z'";
		return value.withSql(context.backend()
			.unless(isOther, SqlState.NOT_SUPPORTED,
					"A value of " + column.fullName() + " was not written by Hibernate, "
							+ "and can't be compared with those that were. Write it again through its entity",
					value.sql()));
	}

	private static Value beside(Context context, StoredForm form, Value value) throws SQLException {
		boolean isUntyped = value.known() != null && (value.is(Kind.TEXT) || value.is(Kind.BINARY));
		if (form == StoredForm.CHAR) {
			return mayBeVarchar(value) ? value.withSql(FormCasts.sql(context, value, form, COMPARED)) : value;
		}
		if (form == StoredForm.REAL) {
			return isUntyped ? real(context, value, COMPARED)
					: isOlder(value, form) ? value.derived(FormCasts.sql(context, value, form, null)) : value;
		}
		if (isUntyped && form == StoredForm.CIDR) {
			// any address may be compared with a network
			return value.withSql(context.derive(value,
					(given) -> NetworkAddress.cidr(NetworkAddress.inet(TypedText.plain(given), COMPARED), null)));
		}
		return isUntyped ? value.withSql(FormCasts.sql(context, value, form, COMPARED))
				: value.is(Kind.NULL) ? value : value.derived(FormCasts.sql(context, value, form, null));
	}

	/**
	 * Return whether PostgreSQL ignores the blanks of a value beside a {@code char(n)}.
	 * Those of a {@code text} count, which functions and {@code ||} return.
	 * {@code PaddedTexts} has the rule for columns.
	 */
	private static boolean mayBeVarchar(Value value) {
		if (!value.is(Kind.TEXT) || value.column() != null || value.known() != null) {
			return value.is(Kind.TEXT) && value.known() != null && !value.type().keepsText();
		}
		Expression node = (value.origin().node() != null) ? value.origin().node().bare() : null;
		if (node != null && node.castType() instanceof String cast) {
			return !cast.equalsIgnoreCase("text");
		}
		return !(node instanceof Expression.Binary)
				&& !(node instanceof Expression.Call call && !call.name().equals("COALESCE"));
	}

	/**
	 * Return the operands of IN. A list of several numbers takes the type {@code real}
	 * from the value before it, unless one of them is a double.
	 */
	public static List<Value> listed(Context context, List<Value> operands) throws SQLException {
		List<Value> items = operands.subList(1, operands.size());
		if (!Reals.isReal(operands.getFirst()) || items.stream().filter(FormOperands::isConstant).count() < 2
				|| !items.stream().allMatch((item) -> !isConstant(item) || becomesReal(context, item))) {
			return operands;
		}
		List<Value> rounded = new ArrayList<>(List.of(operands.getFirst()));
		for (Value item : items) {
			rounded.add((item.known() != null) ? real(context, item, COMPARED) : item);
		}
		return rounded;
	}

	private static boolean isConstant(Value value) {
		return value.known() != null || value.origin().isConstant();
	}

	/**
	 * Return the results of one expression or column in their common type, or
	 * {@code null} if that has no form.
	 */
	static @Nullable List<Value> unified(Context context, List<Value> given) throws SQLException {
		List<Value> values = ledBy(given.stream().filter(FormOperands::isTyped).findFirst().orElse(null), given);
		StoredForm form = formOf(values);
		List<Value> typed = values.stream().filter((value) -> !value.is(Kind.NULL)).toList();
		if (form == StoredForm.CHAR) {
			return typed.stream().allMatch(FormOperands::becomesChar) ? chars(context, values, typed) : null;
		}
		if (form == StoredForm.NONE || !context.target().hasForms()
				|| !typed.stream()
					.allMatch((value) -> (form == StoredForm.REAL) ? becomesReal(context, value)
							: value.type().form().isAddress() || value.known() != null || isOlder(value, form))) {
			return null;
		}
		SqlType type = SqlType.of((form == StoredForm.REAL) ? Kind.DOUBLE : Kind.TEXT).withForm(form);
		List<Value> unified = new ArrayList<>();
		for (Value value : values) {
			unified.add(Value.of(FormCasts.sql(context, value, form, isOlder(value, form) ? null : CHOSEN), type,
					Form.STORED));
		}
		return unified;
	}

	/**
	 * Return the results of one expression, where a {@code char(n)} meets other texts.
	 * PostgreSQL takes the type of the first, which in a CASE is that of ELSE.
	 */
	public static List<Value> ledBy(@Nullable Value first, List<Value> values) {
		if (first == null || !isTyped(first) || formOf(values) != StoredForm.CHAR
				|| !values.stream().allMatch((value) -> value.is(Kind.TEXT) || value.is(Kind.NULL))) {
			return values;
		}
		boolean isChar = becomesChar(first);
		SqlType type = isChar ? CharValues.type(-1).withForm(StoredForm.PADDED) : SqlType.of(Kind.TEXT);
		return values.stream()
			.map((value) -> (!isTyped(value) || becomesChar(value) == isChar) ? value
					: Value.of(CharValues.trimmed(value).sql(), type, Form.STORED).from(value.origin()))
			.toList();
	}

	private static boolean isTyped(Value value) {
		Expression node = value.origin().node();
		return !value.is(Kind.NULL) && !(node instanceof Expression.Literal || node instanceof Expression.Parameter)
				&& (value.known() == null || value.type().keepsText());
	}

	private static List<Value> chars(Context context, List<Value> values, List<Value> typed) throws SQLException {
		int length = typed.stream()
			.filter(CharValues::isChar)
			.mapToInt((value) -> value.type().size())
			.max()
			.orElse(-1);
		boolean haveOneLength = length > 0 && typed.stream()
			.allMatch((value) -> CharValues.isChar(value) ? value.type().size() == length
					: value.text() instanceof String text && text.codePointCount(0, text.length()) == length);
		SqlType type = haveOneLength ? CharValues.type(length) : CharValues.type(-1).withForm(StoredForm.PADDED);
		List<Value> unified = new ArrayList<>();
		for (Value value : values) {
			unified.add(Value.of(
					haveOneLength ? FormCasts.sql(context, value, StoredForm.CHAR, CHOSEN) : CharValues.padded(value),
					type, Form.STORED));
		}
		return unified;
	}

	private static boolean becomesChar(Value value) {
		return CharValues.isChar(value) || value.type().form() == StoredForm.PADDED || isOlder(value, StoredForm.CHAR)
				|| value.is(Kind.TEXT) && !isTyped(value);
	}

	private static boolean becomesReal(Context context, Value value) {
		return Reals.isRealOrFloat(context, value) || value.is(Kind.INTEGER) || value.is(Kind.DECIMAL)
				|| value.is(Kind.NULL) || value.is(Kind.TEXT) && value.known() != null
				|| isOlder(value, StoredForm.REAL);
	}

	private static Value real(Context context, Value value, String name) throws SQLException {
		return Value.of(Objects.requireNonNull(Reals.known(context, value, name)), Reals.TYPE, Form.STORED)
			.from(value.origin());
	}

	/**
	 * Return the SQL by which USING must read a column to find the values of another, or
	 * {@code null} if it is the column itself.
	 */
	public static @Nullable String shared(Context context, Value column, Value other) throws SQLException {
		StoredForm form = formOf(List.of(other));
		return (form != StoredForm.NONE && isOlder(column, form)) ? FormCasts.sql(context, column, form, null) : null;
	}

	/**
	 * Return whether a value is a column that has the type of a form, but not its mark.
	 */
	private static boolean isOlder(Value value, StoredForm form) {
		return value.column() != null && value.column().lacksForm(form);
	}

	/**
	 * Return the form that some values bring along. A network is also an address.
	 */
	private static StoredForm formOf(List<Value> values) {
		StoredForm common = StoredForm.NONE;
		for (Value value : values) {
			StoredForm form = (value.type().form() == StoredForm.PADDED) ? StoredForm.CHAR : value.type().form();
			if (form.isSimple() && Set.of(StoredForm.NONE, StoredForm.CIDR).contains(common)) {
				common = form;
			}
		}
		return common;
	}

}
