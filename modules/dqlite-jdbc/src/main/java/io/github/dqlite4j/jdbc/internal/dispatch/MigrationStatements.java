package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.hook.MigrationObserver;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.internal.translation.access.DataAccesses;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link MigrationObserver} what each statement reads and writes.
 */
final class MigrationStatements {

	/**
	 * In a larger batch, conditions with parameters count as true for all rows.
	 */
	private static final int MAX_EXECUTIONS = 200;

	private final Runner runner;

	private final MigrationObserver observer;

	/**
	 * The effects by table and kind of write, until the next DDL.
	 */
	private final Map<List<Object>, Effects> effects = new HashMap<>();

	private boolean running;

	/**
	 * The number of the transaction that has had the last statement.
	 */
	private long transaction;

	MigrationStatements(Runner runner, MigrationObserver observer) {
		this.runner = runner;
		this.observer = observer;
	}

	MigrationObserver observer() {
		return this.observer;
	}

	/**
	 * Let the observer run a statement.
	 * @param executions the arguments of each execution
	 */
	<T> T run(SqlStatement statement, List<@Nullable Object[]> executions, Deadline deadline, Action<T> action)
			throws SQLException {
		StatementKind kind = statement.kind();
		if (kind != StatementKind.QUERY && !kind.writes() || !this.observer.isRecording()) {
			return action.run();
		}
		if (this.effects.isEmpty()) {
			this.runner.translations().checkSchema(deadline);
		}
		Set<DataAccess> found = new LinkedHashSet<>();
		for (@Nullable
		Object[] arguments : (executions.size() > MAX_EXECUTIONS) ? List.<@Nullable Object[]>of(Call.NO_ARGUMENTS)
				: executions) {
			DataAccesses analysis = new DataAccesses(this.runner.translations().catalog(deadline),
					(condition, from) -> translate(condition, from, arguments, deadline));
			for (DataAccess access : analysis.of(statement)) {
				if (access.kind() == Kind.QUERY) {
					found.add(access);
				}
				else {
					found.addAll(withEffects(access, statement.words().contains("TRUNCATE"), analysis, deadline));
				}
			}
		}
		List<DataAccess> accesses = List.copyOf(found);
		boolean nested = this.running;
		Transaction current = this.runner.executor().transaction();
		if (!current.isActive() || current.ends().commits() != this.transaction) {
			this.observer.committed();
		}
		return this.observer.observe(statement, accesses, nested, () -> {
			this.transaction = current.ends().commits();
			this.running = true;
			try {
				return action.run();
			}
			finally {
				this.running = nested;
				if (!kind.readsTables() && !kind.countsRows()) {
					this.effects.clear();
				}
			}
		});
	}

	private @Nullable String translate(String condition, String from, @Nullable Object[] arguments, Deadline deadline)
			throws SQLException {
		SqlStatement query = SqlParser.parse("SELECT CASE WHEN " + condition + " THEN 1 ELSE 0 END FROM " + from)
			.get(0);
		if (query.parameterCount() > arguments.length || isVolatile(SqlTokens.all(condition))) {
			return null;
		}
		try {
			@Nullable Object[] own = Arrays.copyOf(arguments, query.parameterCount());
			Translation translation = this.runner.translations().of(query, own, deadline).translation();
			String sql = inlined(translation.statement().sql(),
					translation.bind(own, (ofStatement) -> this.runner.executor().time(ofStatement, deadline)));
			return (translation.doubt() == null && StatementParser.parse(sql) instanceof Query tree
					&& tree.parts().get(0) instanceof Query.Select select)
							? Objects.requireNonNull(select.items().get(0).expression()).place().text() : null;
		}
		catch (SQLException ex) {
			if (String.valueOf(ex.getSQLState()).matches("(0A|22|42|54).*")) {
				return null;
			}
			throw ex;
		}
	}

	private static boolean isVolatile(List<SqlToken> tokens) {
		return IntStream.range(1, tokens.size())
			.anyMatch((i) -> tokens.get(i).is("NEXTVAL") || tokens.get(i).is('(')
					&& Signatures.has(tokens.get(i - 1).text().toUpperCase(Locale.ROOT), SqlFunction.Trait.VOLATILE));
	}

	private static String inlined(String sql, @Nullable Object[] values) throws SQLException {
		Place whole = new Place(sql, 0, sql.length());
		Splice text = new Splice(whole);
		int count = 0;
		for (SqlToken token : SqlTokens.all(sql)) {
			if (token.type() == SqlToken.Type.PARAMETER) {
				Object value = values[token.text().equals("?") ? count++
						: Integer.parseInt(token.text().substring(1)) - 1];
				text.put(whole.part(token.start(), token.end()),
						(value instanceof byte[] bytes) ? "X'" + HexFormat.of().formatHex(bytes) + "'"
								: (value instanceof String string) ? Quoting.literal(string) : "(" + value + ")");
			}
		}
		return text.text();
	}

	/**
	 * Add what triggers and foreign keys do. A write to a virtual table is left out,
	 * because a merge rebuilds search indexes.
	 */
	private List<DataAccess> withEffects(DataAccess write, boolean truncates, DataAccesses analysis, Deadline deadline)
			throws SQLException {
		Table table = analysis.catalog().table(null, write.table());
		if (table == null || table.columns().isEmpty() && table.view() == null) {
			return (table == null) ? List.of(write) : List.of();
		}
		SchemaStatements session = new SchemaStatements(this.runner, deadline);
		List<Object> key = List.of(table.name(), write.kind(), write.assigned(), truncates);
		Effects known = this.effects.get(key);
		if (known == null) {
			known = effects(write, table, truncates, session, analysis.catalog());
			this.effects.put(key, known);
		}
		List<DataAccess.Read> reads = new ArrayList<>();
		for (DataAccess.Read read : write.reads()) {
			reads.add(!read.target() ? read
					: new DataAccess.Read(read.table(), read.alias(), true, read.combined(),
							Stream.concat(read.columns().stream(), known.columns.stream()).distinct().toList(),
							read.filters()));
		}
		reads.addAll(known.reads);
		return List.of(new DataAccess(write.kind(), table.name(), write.assigned(), known.tables, reads));
	}

	/**
	 * A trigger counts as reading every column that it names, in all rows of the other
	 * tables that it searches.
	 */
	private static Effects effects(DataAccess write, Table table, boolean truncates, SchemaSession session,
			Catalog catalog) throws SQLException {
		boolean changesKey = table.keys()
			.stream()
			.flatMap(List::stream)
			.anyMatch((column) -> write.assigned().stream().anyMatch(column::equalsIgnoreCase));
		Set<String> tables = truncates ? SideEffects.ofTruncate(session, table.name())
				: SideEffects.of(session, table.name(), write.kind() == Kind.DELETE, changesKey);
		tables.remove(table.name());
		List<SqlToken> tokens = SideEffects.triggerBodies(session, table.name(),
				(write.kind() == Kind.COPY) ? "INSERT" : write.kind().name());
		List<DataAccess.Read> reads = new ArrayList<>();
		for (String name : tables) {
			Table other = catalog.table(null, name);
			if (other != null && !other.columns().isEmpty() && IntStream.range(1, tokens.size())
				.anyMatch((i) -> tokens.get(i).name().equalsIgnoreCase(name) && !tokens.get(i - 1).is("INTO"))) {
				reads.add(new DataAccess.Read(name, name, false, true, named(other, tokens), List.of()));
			}
		}
		return new Effects(List.copyOf(tables), named(table, tokens), reads);
	}

	private static List<String> named(Table table, List<SqlToken> tokens) {
		return table.columns()
			.stream()
			.map(Table.Column::name)
			.filter((column) -> tokens.stream().anyMatch((token) -> token.name().equalsIgnoreCase(column)))
			.toList();
	}

	/**
	 * What comes with a write.
	 *
	 * @param tables the other tables that may change
	 * @param columns the columns that triggers read in the written rows
	 * @param reads what they read in other tables
	 */
	private record Effects(List<String> tables, List<String> columns, List<DataAccess.Read> reads) {
	}

}
