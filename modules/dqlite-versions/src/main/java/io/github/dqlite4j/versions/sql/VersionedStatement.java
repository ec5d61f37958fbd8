package io.github.dqlite4j.versions.sql;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.history.TableChange;

/**
 * A statement that may have to be interpreted before the engine runs it. A prepared
 * statement stores its parameters, because the SQL for the engine is only known when it
 * is executed.
 */
final class VersionedStatement implements InvocationHandler {

	private final VersionedConnection connection;

	private final Method factory;

	private final Object @Nullable [] factoryArguments;

	private final @Nullable String sql;

	private final int expected;

	private final Map<Integer, Call> parameters = new TreeMap<>();

	private final List<Call> settings = new ArrayList<>();

	private Connection used;

	private Statement statement;

	VersionedStatement(VersionedConnection connection, Method factory, Object @Nullable [] factoryArguments,
			@Nullable String sql) throws Throwable {
		this.connection = connection;
		this.factory = factory;
		this.factoryArguments = factoryArguments;
		this.sql = sql;
		this.used = connection.connection();
		this.expected = (sql != null) ? SqlText.parse(sql).parameters() : 0;
		this.statement = create((sql != null) ? placeholder(this.expected) : null);
	}

	/**
	 * Return a query with the same number of parameters, which describes them until the
	 * statement is executed.
	 */
	private static String placeholder(int parameters) {
		return "SELECT " + ((parameters == 0) ? "1" : String.join(", ", Collections.nCopies(parameters, "?")));
	}

	private Statement create(@Nullable String text) throws Throwable {
		Object[] arguments = this.factoryArguments;
		if (arguments != null && text != null) {
			arguments = arguments.clone();
			arguments[0] = text;
		}
		this.used = this.connection.connection();
		Statement created = (Statement) VersionedConnection.delegate(this.used, this.factory, arguments);
		for (Call setting : this.settings) {
			setting.repeat(created);
		}
		return created;
	}

	@Override
	public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
		String name = method.getName();
		Object first = (arguments != null && arguments.length > 0) ? arguments[0] : null;
		if (name.equals("getConnection")) {
			return this.connection.proxy();
		}
		if (name.equals("equals") && first != null) {
			return first == self;
		}
		if (name.equals("hashCode")) {
			return System.identityHashCode(self);
		}
		if (this.sql != null && name.startsWith("execute") && first == null) {
			return atomically(this.sql, () -> execute(method));
		}
		if (name.equals("addBatch") && this.sql != null && !this.connection.past().isEmpty()) {
			throw new SQLException("The connection reads an earlier version of the data, so it can't write", "25006");
		}
		if (name.equals("addBatch") && this.sql != null) {
			throw new SQLFeatureNotSupportedException(
					"Prepared statements that use dolt_… or AS OF can't be batched: execute them one by one");
		}
		if (first instanceof String text && (name.startsWith("execute") || name.equals("addBatch"))) {
			if (name.equals("addBatch") && SqlText.parse(text).has(0, "call")) {
				throw new SQLFeatureNotSupportedException("Procedures can't be batched: call them one by one");
			}
			return atomically(text, () -> executeText(method, arguments, text));
		}
		if (name.startsWith("set") && arguments != null) {
			if (first instanceof Integer index && arguments.length > 1) {
				requireOpen();
				if (index < 1 || index > this.expected) {
					throw new SQLException("There is no parameter " + index + ": the statement has " + this.expected,
							"07009");
				}
				this.parameters.put(index, new Call(method, arguments.clone()));
				return null;
			}
			this.settings.add(new Call(method, arguments.clone()));
		}
		if (name.equals("clearParameters")) {
			this.parameters.clear();
		}
		return VersionedConnection.delegate(this.statement, method, arguments);
	}

	private @Nullable Object atomically(String text, Action action) throws Throwable {
		if (!this.connection.interpreter().changesTable(text)) {
			return action.run();
		}
		try (TableChange change = new TableChange(this.connection.connection())) {
			Object result = action.run();
			change.complete();
			return result;
		}
	}

	private @Nullable Object executeText(Method method, Object[] arguments, String text) throws Throwable {
		Interpretation interpretation = this.connection.interpreter().supports(text)
				? this.connection.interpreter().interpret(text, List.of()) : new Interpretation(text, 0, false);
		if (this.used != this.connection.connection()) {
			this.statement = create(null);
		}
		arguments[0] = interpretation.sql();
		return run(method, arguments, interpretation);
	}

	private void requireOpen() throws SQLException {
		if (this.statement.isClosed()) {
			throw new SQLException("The statement is closed", "HY010");
		}
	}

	private @Nullable Object execute(Method method) throws Throwable {
		requireOpen();
		if (this.parameters.size() < this.expected) {
			throw new SQLException(
					"Only " + this.parameters.size() + " of " + this.expected + " parameters have a value: " + this.sql,
					"07001");
		}
		List<@Nullable Object> values = new ArrayList<>();
		for (Call parameter : this.parameters.values()) {
			values.add(parameter.method().getName().equals("setNull") ? null : parameter.arguments()[1]);
		}
		Interpretation interpretation = this.connection.interpreter().interpret(String.valueOf(this.sql), values);
		this.statement.close();
		this.statement = create(interpretation.sql());
		for (Map.Entry<Integer, Call> parameter : this.parameters.entrySet()) {
			if (parameter.getKey() <= interpretation.parameters()) {
				parameter.getValue().repeat(this.statement);
			}
		}
		return run(method, null, interpretation);
	}

	/**
	 * Run the interpreted statement. If a procedure was called with
	 * {@code executeUpdate}, its result is not read.
	 */
	private @Nullable Object run(Method method, Object @Nullable [] arguments, Interpretation interpretation)
			throws Throwable {
		if (!interpretation.isCall() || !method.getName().endsWith("Update")) {
			return VersionedConnection.delegate(this.statement, method, arguments);
		}
		return method.getReturnType() == long.class ? (Object) 0L : (Object) 0;
	}

	/**
	 * The execution of a statement.
	 */
	@FunctionalInterface
	private interface Action {

		@Nullable Object run() throws Throwable;

	}

	/**
	 * A method call that can be repeated on another statement.
	 */
	private record Call(Method method, Object[] arguments) {

		void repeat(Statement statement) throws Throwable {
			VersionedConnection.delegate(statement, this.method, this.arguments);
		}

	}

}
