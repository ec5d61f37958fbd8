package io.github.dqlite4j.tool.backup;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Works at random on branches, takes backups, and goes on with a restored one in this or
 * another database. A model says what each branch, tag and the sequence must have. The
 * property {@code backup.seeds} sets the number of runs.
 */
@Tag("slow")
class RandomBackupTests {

	private static final int ROUNDS = 4;

	private static final int STEPS = 15;

	private static final String ROWS = "SELECT id, b FROM t %s ORDER BY id";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@TempDir
	private Path directory;

	private final Random random = new Random(0);

	private final List<Backup> backups = new ArrayList<>();

	private Model model = new Model();

	private VersionedContent content = new VersionedContent("");

	private int names;

	static IntStream seeds() {
		return IntStream.rangeClosed(1, Integer.getInteger("backup.seeds", 1));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void restoreGivesTheStateOfTheBackup(int seed) throws SQLException {
		this.random.setSeed(seed);
		this.content = new VersionedContent(node.url("random" + seed + "-0"));
		this.content.run("main", "CREATE TABLE t (id INTEGER PRIMARY KEY, b TEXT)", "CREATE SEQUENCE s",
				"CALL dolt_commit('-Am', 'first')");
		for (int round = 0; round < ROUNDS; round++) {
			work();
			Path file = this.directory.resolve(round + ".db");
			Tool.run("backup", "-u", this.content.url(), file.toString()).ok();
			this.backups.add(new Backup(file, this.model.copy(), this.content.everything()));
			work();
			Backup backup = pick(this.backups);
			this.content = new VersionedContent(node.url("random" + seed + "-" + this.random.nextInt(2)));
			Tool.run("restore", "-u", this.content.url(), backup.file().toString(), "--force").ok();
			this.model = backup.model().copy();
			assertThat(this.content.everything()).isEqualTo(backup.everything());
			verify();
		}
	}

	private void work() throws SQLException {
		for (int i = 0; i < STEPS; i++) {
			String branch = pick(this.model.working.keySet());
			switch (this.random.nextInt(12)) {
				case 0, 1, 2 -> write(branch);
				case 3, 4 -> commit(branch);
				case 5, 6 -> createBranch(branch);
				case 7 -> deleteBranch(branch);
				case 8 -> tag();
				case 9 -> takeNumber(branch);
				default -> merge(branch, pick(this.model.working.keySet()));
			}
		}
	}

	private void write(String branch) throws SQLException {
		int id = this.random.nextInt(6);
		if (this.random.nextInt(4) == 0) {
			this.content.run(branch, "DELETE FROM t WHERE id = " + id);
			this.model.working.get(branch).remove(id);
			return;
		}
		String value = name("value");
		this.content.run(branch,
				"INSERT INTO t VALUES (" + id + ", '" + value + "') ON CONFLICT (id) DO UPDATE SET b = excluded.b");
		this.model.working.get(branch).put(id, value);
	}

	private void commit(String branch) throws SQLException {
		this.content.run(branch, "CALL dolt_commit('-a', '--allow-empty', '-m', 'm', '--author', '" + name("user")
				+ " <u@example.com>')");
		this.model.committed.put(branch, new TreeMap<>(this.model.working.get(branch)));
	}

	private void createBranch(String from) throws SQLException {
		String name = name("branch");
		this.content.run(from, "CALL dolt_branch('" + name + "')");
		this.model.working.put(name, new TreeMap<>(this.model.committed.get(from)));
		this.model.committed.put(name, new TreeMap<>(this.model.committed.get(from)));
	}

	private void deleteBranch(String branch) throws SQLException {
		if (!branch.equals("main")) {
			this.content.run("main", "CALL dolt_branch('-D', '" + branch + "')");
			this.model.working.remove(branch);
			this.model.committed.remove(branch);
		}
	}

	private void tag() throws SQLException {
		if (this.model.tags.size() > 2) {
			String name = pick(this.model.tags.keySet());
			this.content.run("main", "CALL dolt_tag('-d', '" + name + "')");
			this.model.tags.remove(name);
		}
		String name = name("tag");
		this.content.run("main", "CALL dolt_tag('" + name + "')");
		this.model.tags.put(name, new TreeMap<>(this.model.committed.get("main")));
	}

	private void takeNumber(String branch) throws SQLException {
		assertThat(this.content.query(branch, "SELECT nextval('s')"))
			.containsExactly(String.valueOf(++this.model.lastNumber));
	}

	/**
	 * The model takes the result from the database: other tests check merges.
	 */
	private void merge(String branch, String other) throws SQLException {
		if (branch.equals(other)) {
			return;
		}
		commit(branch);
		this.content.run(branch, "CALL dolt_merge('" + other + "', '--theirs')");
		Map<Integer, String> rows = new TreeMap<>();
		for (String row : this.content.query(branch, ROWS.formatted(""))) {
			rows.put(Integer.valueOf(row.split(" ")[0]), row.split(" ")[1]);
		}
		this.model.working.put(branch, rows);
		this.model.committed.put(branch, new TreeMap<>(rows));
	}

	private void verify() throws SQLException {
		assertThat(this.content.branches()).containsExactlyElementsOf(this.model.working.keySet());
		assertThat(this.content.tags()).containsExactlyElementsOf(this.model.tags.keySet());
		for (String branch : this.model.working.keySet()) {
			verify(branch, "", this.model.working.get(branch));
			verify(branch, "AS OF 'HEAD'", this.model.committed.get(branch));
		}
		for (Map.Entry<String, Map<Integer, String>> tag : this.model.tags.entrySet()) {
			verify("main", "AS OF '" + tag.getKey() + "'", tag.getValue());
		}
		takeNumber(pick(this.model.working.keySet()));
	}

	private void verify(String branch, String state, Map<Integer, String> rows) throws SQLException {
		assertThat(this.content.query(branch, ROWS.formatted(state))).as("%s %s", branch, state)
			.isEqualTo(rows.entrySet().stream().map((row) -> row.getKey() + " " + row.getValue()).toList());
	}

	private String name(String kind) {
		return kind + (++this.names);
	}

	private <T> T pick(Collection<T> choices) {
		return List.copyOf(choices).get(this.random.nextInt(choices.size()));
	}

	private record Backup(Path file, Model model, List<String> everything) {

	}

	/**
	 * The rows of each branch and tag.
	 */
	private static final class Model {

		private final Map<String, Map<Integer, String>> working = new TreeMap<>(Map.of("main", new TreeMap<>()));

		private final Map<String, Map<Integer, String>> committed = new TreeMap<>(Map.of("main", new TreeMap<>()));

		private final Map<String, Map<Integer, String>> tags = new TreeMap<>();

		private long lastNumber;

		Model copy() {
			Model copy = new Model();
			this.working.forEach((name, rows) -> copy.working.put(name, new TreeMap<>(rows)));
			copy.committed.putAll(this.committed);
			copy.tags.putAll(this.tags);
			copy.lastNumber = this.lastNumber;
			return copy;
		}

	}

}
