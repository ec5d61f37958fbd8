package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.oracle.ThreeDatabases.column;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that both nodes find the random documents that PostgreSQL finds by containment.
 */
@Tag("slow")
class ContainmentTests {

	@RegisterExtension
	static final ThreeDatabases databases = new ThreeDatabases("");

	private final Random random = new Random(Long.getLong("seed", 1));

	@Test
	void randomDocumentsAgree() throws SQLException {
		List<String> documents = Stream.generate(() -> json(3, 5)).limit(150).toList();
		for (Connection connection : databases.all()) {
			Sql.execute(connection, "create table subject (id int, doc text)");
			for (int i = 0; i < documents.size(); i++) {
				column(connection, "insert into subject values (?, ?) returning id", i, documents.get(i));
			}
		}
		int found = 0;
		for (int i = Integer.getInteger("rounds", 200); i > 0; i--) {
			// the driver would refuse a repeated key in a bare parameter
			String test = oneOf("@>", "<@") + " trim(?)::jsonb";
			String query = "select id from subject where doc::jsonb " + test + " order by id";
			String pattern = json(1 + this.random.nextInt(3), 3);
			List<String> expected = column(databases.reference(), query, pattern);
			for (Connection connection : databases.ours()) {
				assertThat(column(connection, query, pattern)).as("%s with %s", query, pattern).isEqualTo(expected);
			}
			found += expected.size();
		}
		assertThat(found).isPositive();
	}

	private String json(int depth, int width) {
		int count = this.random.nextInt(width);
		return switch (this.random.nextInt((depth > 0) ? 6 : 2)) {
			case 0 -> string();
			case 1 -> oneOf("true", "false", "null", "0", "-0.0e5", "1", "-1", "1.00", "10", "0.1E+2", "100e-2", "0.01",
					"1e-2", "10.1", "1.01", "1.00000000000000000001", "9007199254740993", "9007199254740992", "1e400",
					"1e401");
			case 2, 3 ->
				Stream.generate(() -> json(depth - 1, width)).limit(count).collect(Collectors.joining(" ,", "[", " ]"));
			default -> Stream.generate(() -> string() + oneOf(":", " :\n") + json(depth - 1, width))
				.limit(count)
				.collect(Collectors.joining(",", " {", "}"));
		};
	}

	private String string() {
		return '"' + oneOf("a", "a", "\\u0061", "", "1", "é😀", "é\\ud83d\\uDE00", "\\\"/\\n", "\\u0022\\/\\u000a",
				"a\\\\") + '"';
	}

	private String oneOf(String... choices) {
		return choices[this.random.nextInt(choices.length)];
	}

}
