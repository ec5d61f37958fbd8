package io.github.dqlite4j.jdbc;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions;
import io.github.dqlite4j.jdbc.metadata.CatalogColumns;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The query of columns is prepared for the metadata of each new result. If SQLite
 * flattens its steps, it repeats an expression at each use, and needs seconds for that.
 */
class MetadataCostTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Test
	void queriesOfColumnsHaveShortPrograms() throws SQLException {
		CatalogConnection connection = node.connect().unwrap(CatalogConnection.class);
		List<Integer> sizes = new ArrayList<>();
		Connection measuring = (Connection) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { CatalogConnection.class }, (proxy, method, arguments) -> {
					if (method.getName().equals("prepareCatalogQuery")) {
						sizes.add(instructions(connection, (String) arguments[0], (Integer) arguments[1]));
					}
					return method.getName().equals("unwrap") ? proxy : method.invoke(connection, arguments);
				});
		CatalogColumns.origins(measuring, "select 1");
		CatalogColumns.columns(measuring, CatalogAdditions.NONE, null, null, "t", "%").close();
		CatalogColumns.rowIdentifier(measuring, null, null, "t", 0, true).close();
		assertThat(sizes).hasSize(3).allSatisfy((size) -> assertThat(size).isLessThan(10_000));
	}

	private static int instructions(CatalogConnection connection, String sql, int parameters) throws SQLException {
		try (PreparedStatement explain = connection.prepareCatalogQuery("EXPLAIN " + sql, parameters)) {
			for (int i = 1; i <= parameters; i++) {
				explain.setString(i, "t");
			}
			int count = 0;
			try (ResultSet program = explain.executeQuery()) {
				while (program.next()) {
					count++;
				}
			}
			return count;
		}
	}

}
