package io.github.dqlite4j.liquibase;

import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides an empty {@link TestDatabase} for each test.
 */
class TestDatabaseExtension implements ParameterResolver {

	@Override
	public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
		return parameter.getParameter().getType() == TestDatabase.class;
	}

	@Override
	public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
		return new TestDatabase(SharedNode.createDatabase(), SharedNode.createDirectory());
	}

}
