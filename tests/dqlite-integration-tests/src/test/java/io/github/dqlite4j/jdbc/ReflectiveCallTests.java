package io.github.dqlite4j.jdbc;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for libraries that look a method of JDBC up in the class of an object.
 */
class ReflectiveCallTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@Test
	void methodsAreAccessibleFromOtherPackages() throws Exception {
		Connection connection = node.connect();
		PreparedStatement prepared = connection.prepareStatement("select 1");
		assertAccessible(connection, Connection.class);
		assertAccessible(connection.createStatement(), Statement.class);
		assertAccessible(prepared, PreparedStatement.class);
		assertAccessible(prepared.executeQuery(), ResultSet.class);
	}

	private static void assertAccessible(Object object, Class<?> type) throws NoSuchMethodException {
		for (Method declared : type.getDeclaredMethods()) {
			Method method = object.getClass().getMethod(declared.getName(), declared.getParameterTypes());
			assertThatNoException().as(method.toString())
				.isThrownBy(() -> MethodHandles.publicLookup().unreflect(method));
		}
	}

}
