package io.github.dqlite4j.functions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.internal.errors.QuotedValues;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An engine and a development node for all tests of a class. The field must be static.
 */
final class BothNodes implements BeforeAllCallback, AfterAllCallback {

	private static final String FAILURE = "failure 1 ";

	private final List<AutoCloseable> resources = new ArrayList<>();

	private RunningNode engine;

	private RunningNode development;

	private RawClient ofEngine;

	private RawClient ofDevelopment;

	@Override
	public void beforeAll(ExtensionContext context) throws Exception {
		this.engine = keep(DqliteNode.builder(keep(TemporaryDirectory.create("engine")).path()).start());
		this.development = keep(DevelopmentNode.start(keep(TemporaryDirectory.create("development")).path()));
		this.ofEngine = connect(true, "functions");
		this.ofDevelopment = connect(false, "functions");
	}

	RawClient connect(boolean toEngine, String database) throws IOException {
		return keep(new RawClient((toEngine ? this.engine : this.development).address())).open(database);
	}

	String url(boolean ofEngine, String database) {
		return "jdbc:dqlite://" + (ofEngine ? this.engine : this.development).address() + "/" + database;
	}

	private <T extends AutoCloseable> T keep(T resource) {
		this.resources.add(0, resource);
		return resource;
	}

	RawClient engine() {
		return this.ofEngine;
	}

	/**
	 * Return the values or the failure of a query, on which both nodes must agree.
	 */
	List<Object> values(String sql, Object... parameters) throws IOException {
		this.ofEngine.sendQuery(sql, parameters);
		this.ofDevelopment.sendQuery(sql, parameters);
		List<Object> values = this.ofEngine.receiveValues().stream().map(BothNodes::asInTheDriver).toList();
		assertThat(values).as(() -> sql + " on the engine with " + Arrays.deepToString(parameters))
			.isEqualTo(this.ofDevelopment.receiveValues());
		return values;
	}

	Object value(String expression, Object... parameters) throws IOException {
		return values("SELECT " + expression, parameters).get(0);
	}

	String exec(String sql) throws IOException {
		String response = (String) asInTheDriver(this.ofEngine.exec(sql));
		assertThat(response).as(sql).isEqualTo(this.ofDevelopment.exec(sql));
		return response;
	}

	/**
	 * The driver removes a value from the engine's message, where the development node
	 * has none.
	 */
	private static Object asInTheDriver(Object answer) {
		return (answer instanceof String text && text.startsWith(FAILURE))
				? FAILURE + QuotedValues.filter(text.substring(FAILURE.length())) : answer;
	}

	@Override
	public void afterAll(ExtensionContext context) throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
		this.resources.clear();
	}

}
