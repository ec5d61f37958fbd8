package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.SetChecker;
import io.github.dqlite4j.chaos.check.SetInsert;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.History;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.Versions;

/**
 * Inserts unique rows on several branches, commits most of them at once, and merges the
 * branches. Finally, everything is committed and merged into one branch, whose rows and
 * log are checked together: each commit counts as another element, with the negative
 * value of its first row.
 */
public final class VersionsWorkload implements Workload {

	private static final int BATCH = 5;

	private static final int BRANCHES = 4;

	private static final int PAUSE_FACTOR = 8;

	private static final Author AUTHOR = new Author("chaos", "");

	private final AtomicLong next = new AtomicLong();

	private final History<SetInsert> history = new History<>();

	@Override
	public String name() {
		return "versions";
	}

	@Override
	public String urlOptions() {
		return "&versions=true";
	}

	/**
	 * Each operation connects to a branch, and each commit takes memory for good.
	 */
	@Override
	public int pauseFactor() {
		return PAUSE_FACTOR;
	}

	/**
	 * The commit of a version asks for the whole lock after rows were written.
	 */
	@Override
	public boolean mayDeadlock() {
		return true;
	}

	@Override
	public void prepare(Client client) {
		client.prepare("INSERT OR IGNORE INTO dolt_ignore VALUES ('fence', 1)",
				"CREATE TABLE IF NOT EXISTS fence (passed INTEGER NOT NULL)", "INSERT INTO fence VALUES (0)",
				"CREATE TABLE IF NOT EXISTS element (id INTEGER PRIMARY KEY AUTOINCREMENT, value INTEGER NOT NULL)",
				"CALL dolt_commit('-Am', 'begin', '--allow-empty')");
	}

	@Override
	public void step(Client client, Random random) {
		int choice = random.nextInt(20);
		if (choice == 0) {
			client.attempt(Mode.AUTOCOMMIT, (connection) -> createBranch(connection.unwrap(Versions.class)));
		}
		else if (choice < 4) {
			client.repeat(Mode.AUTOCOMMIT, (connection) -> merge(connection.unwrap(Versions.class), random));
		}
		else {
			long first = this.next.addAndGet(BATCH);
			List<Long> elements = LongStream.rangeClosed(first, first + random.nextInt(BATCH)).boxed().toList();
			insert(client, random, elements);
		}
	}

	private boolean createBranch(Versions versions) throws SQLException {
		if (versions.branches().size() < BRANCHES) {
			versions.createBranch("branch" + this.next.incrementAndGet(), "HEAD");
		}
		return true;
	}

	private static boolean merge(Versions versions, Random random) throws SQLException {
		try (Connection target = versions.connect(any(versions, random), null)) {
			target.unwrap(Versions.class).merge(any(versions, random), MergeOptions.DEFAULT.withAuthor(AUTHOR));
		}
		return true;
	}

	private static String any(Versions versions, Random random) throws SQLException {
		List<Branch> branches = versions.branches();
		return branches.get(random.nextInt(branches.size())).name();
	}

	private void insert(Client client, Random random, List<Long> elements) {
		boolean commits = random.nextInt(4) > 0;
		Attempt<Boolean> attempt = client.repeat(Mode.AUTOCOMMIT, (connection) -> {
			Versions versions = connection.unwrap(Versions.class);
			try (Connection branch = versions.connect(any(versions, random), null)) {
				branch.setAutoCommit(false);
				insert(branch, elements);
				if (commits) {
					branch.unwrap(Versions.class).commit(AUTHOR, elements.get(0).toString());
				}
				branch.commit();
			}
			return true;
		});
		List<Long> all = new ArrayList<>(elements);
		if (commits) {
			all.add(-elements.get(0));
		}
		this.history.add(new Operation<>(client.toString(), attempt.start(), attempt.end(), attempt.outcome(),
				new SetInsert(all)));
	}

	private static void insert(Connection connection, List<Long> elements) throws SQLException {
		try (PreparedStatement insert = connection.prepareStatement("INSERT INTO element (value) VALUES (?)")) {
			for (Long element : elements) {
				insert.setLong(1, element);
				insert.executeUpdate();
			}
		}
	}

	@Override
	public List<Violation> verify(Client client) {
		client.repeat(Mode.AUTOCOMMIT, (connection) -> {
			Versions versions = connection.unwrap(Versions.class);
			for (Branch branch : versions.branches()) {
				try (Connection other = versions.connect(branch.name(), null)) {
					other.unwrap(Versions.class).commit(AUTHOR, "rest");
				}
				versions.merge(branch.name(), MergeOptions.DEFAULT.withAuthor(AUTHOR));
			}
			return true;
		}).require();
		return SetChecker.check(this.history.operations(), client.lookUp(VersionsWorkload::content).require());
	}

	private static List<Long> content(Connection connection) throws SQLException {
		List<Long> content = new ArrayList<>();
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery("""
				SELECT value FROM element UNION ALL
				SELECT -CAST(message AS INTEGER) FROM dolt_log WHERE message GLOB '[0-9]*'""")) {
			while (rows.next()) {
				content.add(rows.getLong(1));
			}
		}
		return content;
	}

	@Override
	public Stream<Outcome> outcomes() {
		return this.history.operations().stream().map(Operation::outcome);
	}

}
