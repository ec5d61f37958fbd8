package io.github.dqlite4j.transaction;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Inner transactions on a node that does not offer to reserve the write lock.
 */
@Timeout(120)
@Tag("slow")
class UnreservedLockTests {

	@Test
	void innerWriteIsRefusedAndTheOuterGoesOn() throws IOException, SQLException {
		String direct = SharedNode.createDatabase();
		execute(direct, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
		String node = DqliteUrl.parse(direct).nodes().get(0).toString();
		try (EarlierEngineProxy proxy = EarlierEngineProxy.withoutReservations(node)) {
			// such a node has no row locks either
			String url = direct.replace(node, proxy.address()) + "?allowedNodes=&rowLocks=false";
			try (Connection outer = DriverManager.getConnection(url)) {
				execute(outer, "BEGIN", "INSERT INTO t VALUES (1)");

				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(url, "INSERT INTO t VALUES (2)"))
					.withMessageContainingAll("can't keep other clients from writing", proxy.address())
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25001"));

				execute(outer, "COMMIT");
				assertThat(rows(outer, "SELECT id FROM t")).containsExactly("1");
			}
		}
	}

}
