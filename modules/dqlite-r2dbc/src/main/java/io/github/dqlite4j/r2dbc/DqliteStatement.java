package io.github.dqlite4j.r2dbc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;

import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/**
 * A statement and the values of its executions. Not thread-safe.
 */
final class DqliteStatement implements Statement {

	private final Link link;

	private final SqlText original;

	private final List<List<Argument>> added = new ArrayList<>();

	private final @Nullable Argument[] current;

	private SqlText text;

	DqliteStatement(Link link, SqlText text) {
		this.link = link;
		this.original = text;
		this.text = text;
		this.current = new Argument[text.parameterCount()];
	}

	@Override
	public Statement bind(int index, Object value) {
		if (value == null) {
			throw new IllegalArgumentException("The value of the parameter " + index + " is null: use bindNull");
		}
		return set(index, Argument.of(value));
	}

	@Override
	public Statement bind(String name, Object value) {
		return bind(index(name), value);
	}

	@Override
	public Statement bindNull(int index, Class<?> type) {
		Errors.required(type, "type");
		return set(index, Argument.NULL);
	}

	@Override
	public Statement bindNull(String name, Class<?> type) {
		return bindNull(index(name), type);
	}

	private int index(String name) {
		Integer index = this.text.indexes().get(Errors.required(name, "name"));
		if (index == null) {
			throw new NoSuchElementException(
					"There is no parameter '" + name + "': the statement has " + this.text.indexes().keySet());
		}
		return index;
	}

	private Statement set(int index, Argument argument) {
		if (index < 0 || index >= this.current.length) {
			throw new IndexOutOfBoundsException("There is no parameter " + index + ": the statement has "
					+ this.current.length + ", and the first is 0");
		}
		this.current[index] = argument;
		return this;
	}

	@Override
	public Statement add() {
		this.added.add(arguments());
		Arrays.fill(this.current, null);
		return this;
	}

	private List<Argument> arguments() {
		List<Argument> arguments = new ArrayList<>(this.current.length);
		for (Argument argument : this.current) {
			if (argument == null) {
				throw new IllegalStateException("The parameter " + arguments.size()
						+ " has no value: bind each parameter, and call add() only between two sets of values");
			}
			arguments.add(argument);
		}
		return arguments;
	}

	@Override
	public Statement returnGeneratedValues(String... columns) {
		for (String column : Errors.required(columns, "columns")) {
			Errors.required(column, "column");
		}
		this.text = this.original.returning(List.of(columns));
		return this;
	}

	/**
	 * Has no effect: the node decides how many rows it sends at once.
	 */
	@Override
	public Statement fetchSize(int rows) {
		if (rows < 0) {
			throw new IllegalArgumentException("The fetch size " + rows + " is negative");
		}
		return this;
	}

	@Override
	public Flux<Result> execute() {
		SqlText executed = this.text;
		List<List<Argument>> sets = new ArrayList<>(this.added);
		sets.add(arguments());
		if (!hasStreams(sets)) {
			return Execution.ofStatement(this.link, executed, sets);
		}
		return Flux.fromIterable(sets)
			.concatMap((set) -> Flux.fromIterable(set).concatMap(Argument::read).collectList())
			.collectList()
			.flatMapMany((read) -> Execution.ofStatement(this.link, executed, read));
	}

	private static boolean hasStreams(List<List<Argument>> sets) {
		for (List<Argument> set : sets) {
			for (Argument argument : set) {
				if (argument.isStreamed()) {
					return true;
				}
			}
		}
		return false;
	}

}
