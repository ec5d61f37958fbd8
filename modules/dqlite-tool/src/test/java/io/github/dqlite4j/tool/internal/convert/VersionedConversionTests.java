package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import io.github.dqlite4j.versions.MergeConflictException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the conversion of a database with versions.
 */
@Tag("slow")
class VersionedConversionTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String ROWS = "/* verbatim */ select id, doc, quote(code), +made from item order by id";

	private static final List<String> TAGGED = List.of("1|[1,2]|'a '|2024-06-01 12:00:00.000000000");

	private static String url(String branch) {
		return node.url() + "?branch=" + branch;
	}

	/**
	 * Write by the rules of SQLite, which keep a value as it is written.
	 */
	private static void write(String branch, String sql) throws SQLException {
		Sql.execute(url(branch), SqlParser.verbatim(sql));
	}

	private static void commit(String branch, String sql) throws SQLException {
		write(branch, sql);
		Sql.execute(url(branch), "call dolt_commit('-Am', 'Rows')");
	}

	private static Tool convert(String... options) {
		return Tool.run(
				Stream
					.concat(Stream.of("convert", node.url(), "--time-zone", "Europe/Berlin", "--hibernate-time-zone",
							"UTC", "--attribute", "*=local"), Stream.of(options))
					.toArray(String[]::new));
	}

	@BeforeEach
	void createOldHistory() throws SQLException {
		Sql.execute(node.url() + "?versions=true",
				SqlParser.verbatim(
						"""
								create table item (id integer primary key, doc JSON_Text, code char(3) unique check (code not like 'X%'),
								made timestamp, name text, active boolean)"""),
				SqlParser.verbatim("create unique index by_name on item (lower(name))"));
		commit("main", "insert into item values (1, '[1,2]', 'a ', '2024-06-01 12:00:00.000000000', 'one', 'true')");
		Sql.execute(url("main"), "call dolt_tag('v1')", "call dolt_branch('draft')");
	}

	@Test
	void allBranchesAreConvertedAndStillMerge() throws SQLException {
		commit("draft", "insert into item (id, doc, code, made) values (2, '[3,4]', 'b ', '2024-06-02 12:00:00')");
		commit("draft", "update item set name = 'first' where id = 1");
		write("main", "insert into item (id, doc, code, made) values (3, '[5,6]', 'c ', '2024-06-03 12:00:00')");
		assertThat(convert("--apply").ok().out()).contains("Branch draft:", "Converted the branch 'main'",
				"Converted the branch 'draft'");
		assertThat(convert().ok().out()).isEqualTo("There is nothing to convert.\n");
		assertThat(Sql.rows(url("main"), "select message from dolt_log limit 2"))
			.containsExactly("Convert old columns and definitions", "Changes before dqlite convert");
		assertThat(Sql.rows(url("main"), "select * from dolt_status")).isEmpty();
		Sql.execute(url("main"), "call dolt_merge('draft')");
		assertThat(Sql.rows(url("main"), ROWS)).containsExactly("1|[1, 2]|'a'|2024-06-01 10:00:00.000000000",
				"2|[3, 4]|'b'|2024-06-02 10:00:00.000000000", "3|[5, 6]|'c'|2024-06-03 10:00:00.000000000");
		assertThat(Sql.rows(url("main"), "select name from item where active")).containsExactly("first");
	}

	@Test
	void tagsKeepTheirOldValues() throws SQLException {
		String query = "select id, doc, code, made, name from item as of 'v1'";
		List<String> before = Sql.rows(url("main"), query);
		convert("--apply").ok();
		assertThat(Sql.rows(url("main"), query)).isEqualTo(before);
		assertThat(Sql.rows(node.url() + "?at=v1", "select id, doc, code, made, name from item")).isEqualTo(before);
		Sql.execute(url("main"), "call dolt_reset('--hard', 'v1')");
		assertThat(Sql.rows(url("main"), ROWS)).isEqualTo(TAGGED);
		assertThat(convert().ok().out()).contains("Branch main:").doesNotContain("draft");
	}

	@Test
	void mergeConvertsTheRowsOfABranchFromAnOldCommit() throws SQLException {
		convert("--apply").ok();
		Sql.execute(url("main"), "call dolt_branch('late', 'v1')");
		assertThat(Sql.rows(url("late"), ROWS)).isEqualTo(TAGGED);
		commit("late", "insert into item (id, doc, code, made) values (2, '[3,4]', 'b ', '2024-06-02 12:00:00')");
		Sql.execute(url("main"), "call dolt_merge('late')");
		assertThat(Sql.rows(url("main"), ROWS)).containsExactly("1|[1, 2]|'a'|2024-06-01 10:00:00.000000000",
				"2|[3, 4]|'b'|2024-06-02 10:00:00.000000000");
	}

	@Test
	void historyFollowsTheNewKeysAndTheTriggers() throws SQLException {
		commit("main",
				"create trigger named after insert on item begin update item set name = 'none' where id = new.id and name like ''; end");
		commit("main", "update item set name = 'é'");
		convert("--apply").ok();
		Sql.execute(url("main"), "insert or replace into item (id, name) values (2, 'É')",
				"insert into item (id, name) values (3, '')");
		assertThat(Sql.rows(url("main"), "select id, name from item order by id")).containsExactly("2|É", "3|none");
		assertThat(Sql.rows(url("main"), "select id, name from item as of 'HEAD'")).containsExactly("1|é");
	}

	@Test
	void obstacleOnOneBranchStopsAll() throws SQLException {
		commit("draft", "insert into item (id, code) values (2, 'a')");
		assertThat(convert("--apply", "--json").failed(ExitStatus.FAILED, "Nothing was changed").json().valueStream())
			.filteredOn((finding) -> finding.get("kind").asString().equals("collision"))
			.map((finding) -> finding.get("branch").asString())
			.containsExactly("draft");
		assertThat(Sql.rows(url("main"), ROWS)).isEqualTo(TAGGED);
	}

	@Test
	void openMergeStopsIt() throws SQLException {
		commit("draft", "update item set name = 'draft'");
		commit("main", "update item set name = 'main'");
		assertThatExceptionOfType(MergeConflictException.class)
			.isThrownBy(() -> Sql.execute(url("main"), "call dolt_merge('draft')"));
		convert("--apply").failed(ExitStatus.FAILED, "the branch 'main' has a merge that is not finished");
	}

	@Test
	void singleBranchIsRefused() {
		Tool.run("convert", url("draft")).failed(ExitStatus.USAGE, "all its branches");
	}

}
