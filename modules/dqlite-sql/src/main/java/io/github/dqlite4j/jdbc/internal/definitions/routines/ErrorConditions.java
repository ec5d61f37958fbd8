package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.pgcatalog.CatalogViews;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.types.Extensions;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's names of errors, for RAISE and EXCEPTION.
 */
final class ErrorConditions {

	private static final Map<String, String> STATES = pairs("""
			raise_exception=P0001, no_data_found=P0002, too_many_rows=P0003,
			duplicate_object=42710, duplicate_table=42P07,
			duplicate_column=42701, duplicate_schema=42P06, duplicate_function=42723, duplicate_database=42P04,
			undefined_object=42704, undefined_table=42P01, undefined_column=42703, undefined_function=42883,
			undefined_file=58P01, invalid_schema_name=3F000, invalid_table_definition=42P16, wrong_object_type=42809,
			insufficient_privilege=42501, dependent_objects_still_exist=2BP01, feature_not_supported=0A000,
			integrity_constraint_violation=23000, restrict_violation=23001, not_null_violation=23502,
			foreign_key_violation=23503, unique_violation=23505, check_violation=23514, exclusion_violation=23P01,
			data_exception=22000, invalid_parameter_value=22023, object_not_in_prerequisite_state=55000,
			modifying_sql_data_not_permitted=2F002""");

	private static final Pattern DUPLICATE = Pattern.compile("42(P07|710|701)");

	private static final Pattern CERTAIN = Pattern.compile("23...|42(710|701|723|703|704|P01|P06|P07|P16)|2BP01");

	private ErrorConditions() {
	}

	private static Map<String, String> pairs(String list) {
		return Stream.of(list.split(",\\s"))
			.map((pair) -> pair.split("="))
			.collect(Collectors.toMap((pair) -> pair[0], (pair) -> pair[1]));
	}

	/**
	 * Return the SQLState for a name or an SQLState.
	 */
	static String state(String condition) throws SQLException {
		String state = condition.matches("[0-9A-Z]{5}") ? condition : STATES.get(condition.toLowerCase(Locale.ROOT));
		if (state == null) {
			throw Refusals.unsupported("The condition " + condition, "write its SQLSTATE, such as '23505'");
		}
		return state;
	}

	static boolean catches(String condition, String state) throws SQLException {
		return condition.equalsIgnoreCase("others")
				|| List.of(state, state.substring(0, 2) + "000").contains(state(condition));
	}

	/**
	 * Return the SQLState with which PostgreSQL would fail too. There is none for what
	 * only fails here, so that no handler hides it.
	 */
	static @Nullable String of(SQLException failure, SqlStatement statement) throws SQLException {
		if (statement.words().contains("EXTENSION")
				&& StatementParser.read(statement.sql()).tree() instanceof Definition.CreateExtension extension
				&& Extensions.isOfThirdParty(extension.name())) {
			return state("feature_not_supported");
		}
		String message = String.valueOf(failure.getMessage());
		String state = String.valueOf(failure.getSQLState());
		if (failure.getErrorCode() != 0 && DUPLICATE.matcher(state).matches()) {
			return state;
		}
		if (DialectAdvice.isIn(message) || CatalogViews.mayBeAsked(statement.sql())
				|| state.equals(SqlState.DUPLICATE_TABLE) && !message.contains("already exists")) {
			return null;
		}
		if (message.startsWith("no such table") || message.startsWith("no such column")) {
			// in a query, the name may be that of a function or a variable
			return statement.kind().countsRows() ? null : state;
		}
		if (state.equals(SqlState.DUPLICATE_OBJECT)
				&& SqlTokens.all(statement.sql()).stream().anyMatch((token) -> token.is("UNIQUE"))) {
			// PostgreSQL finds the index of the constraint first
			return SqlState.DUPLICATE_TABLE;
		}
		return (CERTAIN.matcher(state).matches() || failure.getErrorCode() == SqlErrors.RAISED) ? state : null;
	}

}
