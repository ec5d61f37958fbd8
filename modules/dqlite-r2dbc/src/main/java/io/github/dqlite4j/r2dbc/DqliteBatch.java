package io.github.dqlite4j.r2dbc;

import java.util.ArrayList;
import java.util.List;

import io.r2dbc.spi.Batch;
import io.r2dbc.spi.Result;
import reactor.core.publisher.Flux;

/**
 * Statements without parameters that run together. Not thread-safe.
 */
final class DqliteBatch implements Batch {

	private final Link link;

	private final List<SqlText> texts = new ArrayList<>();

	DqliteBatch(Link link) {
		this.link = link;
	}

	@Override
	public Batch add(String sql) {
		SqlText text = SqlText.of(Errors.required(sql, "sql"));
		if (text.parameterCount() > 0) {
			throw new IllegalArgumentException("A batch has no parameters: use createStatement and add() for: " + sql);
		}
		this.texts.add(text);
		return this;
	}

	@Override
	public Flux<Result> execute() {
		return Execution.ofBatch(this.link, List.copyOf(this.texts));
	}

}
