package io.github.dqlite4j.functions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

@Tag("slow")
class DistributionMemoryTests {

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@Test
	void aPercentileIsHeldToTheMemoryOfItsStatement() throws SQLException {
		String address = this.nodes.launch("--statement-memory", "16MB").awaitReady().address();
		String rows = " from generate_series(1, 3000) a(x), generate_series(1, 1000) b(y)";
		String median = "select percentile_cont(0.5) within group (order by x)" + rows;
		try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + address + "/app")) {
			assertThatException().isThrownBy(() -> Sql.rows(connection, median))
				.withMessageContaining("statement-memory");
			assertThat(Sql.rows(connection, median + " where y <= 100")).containsExactly("1500.5");
			assertThat(Sql.rows(connection, "select stddev(x::float8)::int" + rows)).containsExactly("866");
		}
	}

}
