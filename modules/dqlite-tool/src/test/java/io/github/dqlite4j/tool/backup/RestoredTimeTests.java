package io.github.dqlite4j.tool.backup;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.Driver;

import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests that the times of PostgreSQL read the same after a restore in another zone.
 */
@Tag("slow")
@RestoresTimeZone
class RestoredTimeTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Test
	void timesReadAsTheyDidThere() throws Exception {
		assumeTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "PostgreSQL is not installed");
		int port = FreePort.next();
		Process server = new ProcessBuilder("sh", "../../build/run-postgresql.sh", Integer.toString(port))
			.redirectErrorStream(true)
			.start();
		try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8)) {
			assertThat(output.lines().anyMatch("ready"::equals)).isTrue();
			String source = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=benchmark";
			String target = "jdbc:dqlite://" + node.address() + "/times";
			Sql.execute(source, """
					create table visit as select made, made at time zone 'UTC' zoned, made::time daily
					from unnest('{2024-06-01 10:00:00.123456, 2024-03-10 02:30, 2024-03-31 02:30, 2024-10-27 02:30,
					2024-11-03 01:30, 1850-06-01 12:00, 1500-06-01 12:00}'::timestamp[]) made""");
			TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
			Path driver = Path.of(Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI());
			Tool.run("restore", "--url", target, "--driver", driver.toString(), source).ok();
			// Hibernate shifts only the times of such columns
			assertThat(Sql.rows(target, "select sql from sqlite_schema where name = 'visit'")
				.getFirst()
				.split(Pattern.quote(StoredForm.MARK))).hasSize(4);
			TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
			assertThat(times(target)).isEqualTo(times(source)).hasSize(7);
		}
		finally {
			server.toHandle().destroy();
			server.onExit().join();
		}
	}

	private static List<List<Object>> times(String url) throws SQLException {
		Calendar calendar = Calendar.getInstance(TimeZone.getTimeZone("America/New_York"));
		List<List<Object>> times = new ArrayList<>();
		try (Connection connection = DriverManager.getConnection(url);
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("select * from visit order by made")) {
			while (rows.next()) {
				times.add(List.of(rows.getTimestamp(1), rows.getTimestamp(1, calendar),
						rows.getObject(1, LocalDateTime.class), rows.getObject(1, OffsetDateTime.class),
						rows.getTimestamp(2), rows.getObject(2, OffsetDateTime.class),
						rows.getTime(3, calendar).getTime()));
			}
		}
		return times;
	}

}
