package io.github.dqlite4j.upgrade;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.node.DqliteNodeMain;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Drivers of the previous version and of this one take turns with the versions of one
 * database, before and after its node is upgraded. Each has its defaults. Runs with
 * {@link UpgradeCheck}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class VersionsUpgradeCheck {

	private static final int STEPS = Integer.getInteger("dqlite.test.upgrade-steps", 40);

	private static final String MAIN = "main";

	/**
	 * The prices by their products, for each branch and tag.
	 */
	private final Map<String, Map<Integer, Integer>> model = new HashMap<>();

	/**
	 * What each branch but the main one has written. No other one writes these products.
	 */
	private final Map<String, Map<Integer, Integer>> written = new TreeMap<>();

	private final List<String> tags = new ArrayList<>();

	private final List<String> steps = new ArrayList<>();

	private List<Driver> drivers;

	private String address;

	private Random random;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void bothDriversSeeWhatEitherHasDone(long seed, @TempDir Path directory) throws Exception {
		this.random = new Random(seed);
		this.address = FreePort.address();
		NodeProcess.Program program = UpgradeCheck.program(UpgradeCheck.PREVIOUS_VERSION, DqliteNodeMain.class);
		try (URLClassLoader loader = previousClasses();
				NodeProcess node = NodeProcess.launch(program, directory, List.of("--address", this.address))) {
			node.awaitReady();
			Driver previous = (Driver) loader.loadClass(DqliteDriver.class.getName()).getConstructor().newInstance();
			this.drivers = List.of(previous);
			run(MAIN, "CREATE TABLE product (id INTEGER PRIMARY KEY, price INTEGER)");
			run(MAIN, "CALL dolt_commit('-Am', 'Products')");
			this.model.put(MAIN, new TreeMap<>());
			takeSteps(STEPS / 4);
			this.drivers = List.of(previous, new DqliteDriver());
			takeSteps(STEPS);
			migrate("fee", previous, new DqliteDriver());
			migrate("toll", new DqliteDriver(), previous);
			replaceBesideRenewedTriggers(previous, "before");
			node.stop();
			node.restartOn(UpgradeCheck.THIS_VERSION);
			takeSteps(STEPS);
			replaceBesideRenewedTriggers(previous, "after");
		}
	}

	/**
	 * The previous driver stores its own triggers with each change of a definition, and
	 * this one renews them when it connects.
	 */
	private void replaceBesideRenewedTriggers(Driver previous, String name) throws SQLException {
		String table = "rate_" + name;
		String commit = "; CALL dolt_commit('-Am', 'Rates')";
		run(previous, MAIN, "CREATE TABLE " + table + " (id INT PRIMARY KEY, price INT UNIQUE)");
		run(previous, MAIN, "INSERT INTO " + table + " VALUES (1, 10)" + commit);
		for (int id = 2; id < 4; id++) {
			assertThat(prices(new DqliteDriver(), MAIN, table)).isEqualTo(Map.of(id - 1, 10));
			run(previous, MAIN, "INSERT OR REPLACE INTO " + table + " (id, price) VALUES (" + id + ", 10)");
			run(previous, MAIN, "ALTER TABLE " + table + " ADD COLUMN note" + id + " TEXT" + commit);
			for (Driver driver : this.drivers) {
				assertThat(prices(driver, MAIN, table + " AS OF 'HEAD~1'")).isEqualTo(Map.of(id - 1, 10));
			}
		}
	}

	/**
	 * One driver changes a type on a branch. The other merges it, and converts a new row
	 * by the log of alterations.
	 */
	private void migrate(String table, Driver altering, Driver merging) throws SQLException {
		String commit = "; CALL dolt_commit('-Am', 'Prices')";
		String branch = table + "-cents";
		run(merging, MAIN, "CREATE TABLE " + table + " (id INT PRIMARY KEY, price NUMERIC(10,2))");
		run(merging, MAIN, "INSERT INTO " + table + " VALUES (1, 1.5)" + commit);
		run(merging, MAIN, "CALL dolt_branch('" + branch + "')");
		run(merging, MAIN, "INSERT INTO " + table + " VALUES (2, 2.75)" + commit);
		run(altering, branch, "ALTER TABLE " + table + " ALTER price TYPE BIGINT USING price * 100" + commit);
		run(merging, MAIN, "CALL dolt_merge('" + branch + "')");
		assertThat(prices(altering, MAIN, table)).isEqualTo(Map.of(1, 150, 2, 275));
	}

	@Test
	void previousVersionsLeaveTheTableOfEventsAlone(@TempDir Path directory) throws Exception {
		NodeProcess.Program program = UpgradeCheck.program(UpgradeCheck.PREVIOUS_VERSION, DqliteNodeMain.class);
		try (URLClassLoader loader = previousClasses();
				NodeProcess node = NodeProcess.launch(program, directory, List.of("--address", FreePort.address()))) {
			String url = "jdbc:dqlite://" + node.awaitReady().address() + "/events";
			Driver driver = (Driver) loader.loadClass(DqliteDriver.class.getName()).getConstructor().newInstance();
			String event = "INSERT INTO vc_dqlite_event VALUES (1, 1, 'type', '')";
			Sql.execute(url, EventTable.CREATE, event);
			try (Connection previous = driver.connect(url + "?versions=true", new Properties())) {
				Sql.execute(previous, "CREATE TABLE t (id INT PRIMARY KEY)", "CALL dolt_commit('-Am', 'Table')",
						"CALL dolt_checkout('-b', 'draft')", "INSERT INTO t VALUES (1)",
						"CALL dolt_commit('-Am', 'Row')", "CALL dolt_checkout('main')");
				Sql.execute(url, event);
				assertThat(Sql.rows(previous, "SELECT * FROM dolt_status")).isEmpty();
				Sql.execute(previous, "CALL dolt_merge('draft')", "CALL dolt_reset('--hard', 'HEAD~1')");
				// the merge and the reset are announced
				assertThat(Sql.rows(previous, "SELECT rowid, type FROM vc_dqlite_event")).containsExactly("1|type",
						"2|type", "3|" + EventTable.DATA_REWRITTEN, "4|" + EventTable.DATA_REWRITTEN);
			}
		}
	}

	private static URLClassLoader previousClasses() throws IOException {
		List<URL> jars = new ArrayList<>();
		try (Stream<Path> files = Files.list(Path.of(System.getProperty("dqlite.test.previous")))) {
			for (Path jar : files.toList()) {
				jars.add(jar.toUri().toURL());
			}
		}
		return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
	}

	private void takeSteps(int number) throws SQLException {
		for (int i = 0; i < number; i++) {
			String branch = this.written.isEmpty() ? null : any(List.copyOf(this.written.keySet()));
			switch ((branch != null) ? this.random.nextInt(7) : 0) {
				case 0 -> branch("b" + this.steps.size());
				case 1 -> write(MAIN, 0);
				case 2 -> tag("t" + this.steps.size());
				case 3 -> merge(branch);
				default -> write(branch, Integer.parseInt(branch.substring(1)));
			}
			compare();
		}
	}

	private void branch(String name) throws SQLException {
		run(MAIN, "CALL dolt_branch('" + name + "')");
		this.model.put(name, new TreeMap<>(this.model.get(MAIN)));
		this.written.put(name, new TreeMap<>());
	}

	private void write(String branch, int range) throws SQLException {
		int id = range * 10 + this.random.nextInt(3);
		int price = this.steps.size();
		run(branch, "INSERT INTO product VALUES (%d, %d) ON CONFLICT (id) DO UPDATE SET price = excluded.price"
			.formatted(id, price));
		run(branch, "CALL dolt_commit('-am', 'Price')");
		this.model.get(branch).put(id, price);
		this.written.getOrDefault(branch, new HashMap<>()).put(id, price);
	}

	private void tag(String name) throws SQLException {
		run(MAIN, "CALL dolt_tag('" + name + "')");
		this.model.put(name, new TreeMap<>(this.model.get(MAIN)));
		this.tags.add(name);
	}

	private void merge(String branch) throws SQLException {
		run(MAIN, "CALL dolt_merge('" + branch + "')");
		this.model.get(MAIN).putAll(this.written.get(branch));
		if (this.random.nextBoolean()) {
			run(MAIN, "CALL dolt_branch('-d', '" + branch + "')");
			this.written.remove(branch);
		}
	}

	private void compare() throws SQLException {
		List<String> branches = new ArrayList<>(this.written.keySet());
		branches.add(MAIN);
		for (Driver driver : this.drivers) {
			for (String branch : branches) {
				assertThat(prices(driver, branch, "product")).as("%s after %s", branch, this.steps)
					.isEqualTo(this.model.get(branch));
			}
			for (String tag : this.tags) {
				assertThat(prices(driver, MAIN, "product AS OF '" + tag + "'")).as("%s after %s", tag, this.steps)
					.isEqualTo(this.model.get(tag));
			}
		}
	}

	private Map<Integer, Integer> prices(Driver driver, String branch, String table) throws SQLException {
		Map<Integer, Integer> prices = new TreeMap<>();
		try (Connection connection = connect(driver, branch);
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT id, price FROM " + table)) {
			while (rows.next()) {
				prices.put(rows.getInt(1), rows.getInt(2));
			}
		}
		return prices;
	}

	private void run(String branch, String sql) throws SQLException {
		run(any(this.drivers), branch, sql);
	}

	private void run(Driver driver, String branch, String sql) throws SQLException {
		this.steps.add("\n" + ((driver instanceof DqliteDriver) ? "new" : "old") + " on " + branch + ": " + sql);
		try (Connection connection = connect(driver, branch); Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		catch (SQLException ex) {
			throw new SQLException("The last of these has failed: " + this.steps, ex);
		}
	}

	private Connection connect(Driver driver, String branch) throws SQLException {
		return driver.connect("jdbc:dqlite://" + this.address + "/shop?branch=" + branch, new Properties());
	}

	private <T> T any(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

}
