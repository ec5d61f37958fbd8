package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The places where a table tells the {@linkplain OtherSpellings spellings} of a value
 * apart. Its keys and its stored SQL compare what is stored, by the rules of SQLite.
 */
public final class SpellingUses {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private static final Set<String> warned = ConcurrentHashMap.newKeySet();

	private static final Set<String> ABOUT_SPELLING = Set.of("DATETIME", "TIME", "STRFTIME", "LENGTH", "UPPER",
			"TYPEOF", "GLOB", "LIKE");

	private static final Set<String> OF_EQUALITY = Set.of("IS", "NOT", "IN", "DISTINCT", "FROM");

	/**
	 * The tokens of such a test, joined in either direction.
	 */
	private static final Pattern EQUALITY = Pattern
		.compile("(?i)(==?|<>|><|!=|=!|(NOT)?IN|IS(NOT)?(DISTINCTFROM)?|(FROMDISTINCT)?(NOT)?IS|WHEN)\\(*");

	private final Map<String, Table.Column> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final List<Key> keys = new ArrayList<>();

	private final Set<String> inKeys = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> comparedByChecks = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> spelledByChecks = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, Set<String>> warnings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Find the uses.
	 * @param stored the generated columns, indexes and triggers of the table
	 */
	SpellingUses(Table table, List<String> stored) throws SQLException {
		table.columns().forEach((column) -> this.columns.put(column.name(), column));
		table.keys().forEach((key) -> this.keys.add(new Key(key, null)));
		table.indexes().forEach(this::notePartialKey);
		this.keys.forEach((key) -> this.inKeys.addAll(key.columns()));
		table.foreignKeys().forEach((key) -> this.inKeys.addAll(key.columns()));
		if (table.columns().stream().anyMatch(SpellingUses::hasSpellings)) {
			for (String check : table.checks()) {
				noteCheck(check);
			}
			for (String sql : stored) {
				noteTexts(SqlTokens.all(sql));
			}
		}
	}

	private static boolean hasSpellings(Table.Column column) {
		return !OtherSpellings.of(column.type().kind()).isEmpty();
	}

	private void notePartialKey(Statement.Index index) {
		Expression where = index.where();
		if (index.unique() && where != null && index.terms().stream().allMatch(Expression.Name.class::isInstance)) {
			this.keys.add(new Key(index.terms().stream().map((term) -> ((Expression.Name) term).name()).toList(),
					where.place().text()));
		}
	}

	private Table.@Nullable Column column(SqlToken token) {
		return (token.type() != SqlToken.Type.LITERAL) ? this.columns.get(token.name()) : null;
	}

	private void noteCheck(String check) throws SQLException {
		List<SqlToken> tokens = SqlTokens.all(check);
		List<Table.Column> used = new ArrayList<>();
		for (SqlToken token : tokens) {
			Table.Column column = column(token);
			if (column != null && !used.contains(column)) {
				used.add(column);
			}
		}
		if (used.size() == 1 && isAboutSpelling(tokens, used.get(0).type().kind())) {
			this.spelledByChecks.add(used.get(0).name());
			return;
		}
		noteTexts(tokens);
		for (Table.Column column : used) {
			Kind kind = column.type().kind();
			if (kind.isTemporal() && kind != Kind.DATE
					&& used.stream().filter((other) -> other.type().kind() == kind).count() > 1) {
				this.comparedByChecks.add(column.name());
			}
		}
	}

	/**
	 * Such a CHECK names its texts on purpose.
	 */
	private static boolean isAboutSpelling(List<SqlToken> check, Kind kind) {
		return check.stream()
			.noneMatch((token) -> token.is('<') || token.is('>') || token.is('!') || token.is("BETWEEN")
					|| token.is("NOT"))
				&& check.stream()
					.anyMatch((token) -> ABOUT_SPELLING.stream().anyMatch(token::is)
							|| token.type() == SqlToken.Type.LITERAL && kind == Kind.BOOLEAN);
	}

	private void noteTexts(List<SqlToken> tokens) throws SQLException {
		for (int i = 0; i < tokens.size(); i++) {
			Table.Column column = column(tokens.get(i));
			boolean assigned = i > 0 && (tokens.get(i - 1).is("SET") || tokens.get(i - 1).is(','));
			int first = (i > 1 && tokens.get(i - 1).is('.')) ? i - 2 : i;
			if (column != null && hasSpellings(column) && !assigned && (first == i
					|| Stream.of("new", "old", column.table()).anyMatch(tokens.get(first).name()::equalsIgnoreCase))) {
				noteText(column, operand(tokens, i, 1), tokens);
				noteText(column, operand(tokens, first, -1), tokens);
			}
		}
	}

	/**
	 * Return the token on the other side of a test for equality, or the first of a list.
	 */
	private static @Nullable SqlToken operand(List<SqlToken> tokens, int from, int step) {
		StringBuilder operator = new StringBuilder();
		for (int i = from + step; i >= 0 && i < tokens.size(); i += step) {
			SqlToken token = tokens.get(i);
			if (token.is('=') || token.is('<') || token.is('>') || token.is('!')
					|| (token.is('(') || token.is("WHEN")) && step > 0 || OF_EQUALITY.stream().anyMatch(token::is)) {
				operator.append(token.text());
			}
			else {
				return EQUALITY.matcher(operator).matches() ? token : null;
			}
		}
		return null;
	}

	private void noteText(Table.Column column, @Nullable SqlToken token, List<SqlToken> definition)
			throws SQLException {
		if (token != null && token.text().startsWith("'")) {
			Object stored = new StoredValues(column.type(), column.fullName(), false).apply(token.name());
			if (!token.name().equals(String.valueOf(stored))) {
				this.warnings.computeIfAbsent(column.name(), (name) -> new TreeSet<>())
					.add("%1$s compares %2$s with %3$s, and misses that value in its stored form %4$s. Drop it, and define it again with %5$s IN (%4$s, %3$s)"
						.formatted(describe(definition), column.fullName(), token.text(),
								(stored instanceof String text) ? Quoting.literal(text) : stored, column.name()));
			}
		}
	}

	private static String describe(List<SqlToken> definition) {
		if (!definition.get(0).is("CREATE")) {
			return "A CHECK or generated column";
		}
		return definition.get(1).is("UNIQUE")
				? "The unique index " + definition.get(3).name() + " admits duplicates: it"
				: (definition.get(1).is("INDEX") ? "The index " : "The trigger ") + definition.get(2).name();
	}

	/**
	 * Name the definitions that compare a column with a text, such as {@code Y}, that the
	 * stored form of its value does not equal. Each is named once in a JVM.
	 */
	public void warnOfComparedText(String column) {
		this.warnings.getOrDefault(column, Set.of()).stream().filter(warned::add).forEach(logger::warn);
	}

	/**
	 * Return what {@link #warnOfComparedText} says of all columns.
	 */
	public List<String> comparedTexts() {
		return this.warnings.values().stream().flatMap(Set::stream).toList();
	}

	/**
	 * Return the unique keys, with those of partial indexes.
	 */
	public List<Key> keys() {
		return this.keys;
	}

	/**
	 * Return whether a column is a part of a unique or foreign key.
	 */
	public boolean isInKey(String column) {
		return this.inKeys.contains(column);
	}

	/**
	 * Return whether a key or a CHECK tells two spellings of one value of a column apart,
	 * and no CHECK asks for a certain one.
	 */
	public boolean needsOneSpelling(String column) {
		return (isInKey(column) || this.comparedByChecks.contains(column)) && !this.spelledByChecks.contains(column);
	}

	/**
	 * Return whether a definition would refuse or miss the values of a column in their
	 * stored form.
	 */
	public boolean asksForSpelling(String column) {
		return this.spelledByChecks.contains(column) || this.warnings.containsKey(column);
	}

	/**
	 * A unique key.
	 *
	 * @param columns its columns
	 * @param condition that of a partial index
	 */
	public record Key(List<String> columns, @Nullable String condition) {
	}

}
