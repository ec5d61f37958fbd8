package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Leads written scenarios through PostgreSQL and the engine in {@link Lockstep}. Runs
 * with {@code -Poracle}.
 */
@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
class InterleavingTests {

	private static PostgreSql server;

	private static Lockstep both;

	@BeforeAll
	static void connect() throws Exception {
		server = new PostgreSql();
		both = new Lockstep(Subject.ROWS, server.createDatabase());
	}

	@AfterAll
	static void stop() throws Exception {
		both.close();
		server.close();
	}

	@ParameterizedTest(name = "{0}")
	@CsvFileSource(resources = "/interleavings.txt", delimiter = '|')
	void knownScenariosEndAsListed(String name, String expected, String steps) throws Exception {
		assertThat(run(steps)).as(both::told).isEqualTo(expected);
	}

	@ParameterizedTest(name = "{0}; {1}")
	@MethodSource
	void locksAndWritesOfOneRowConflictAsInPostgreSql(String first, String second) throws Exception {
		assertThat(run("A " + first + "; B " + second + "; A commit; B commit")).as(both::told)
			.isEqualTo(Lockstep.SAME);
	}

	static Stream<Arguments> locksAndWritesOfOneRowConflictAsInPostgreSql() {
		List<String> locks = Subject.STRENGTHS.stream()
			.map((strength) -> "select n from item where id = 3 " + strength)
			.toList();
		List<String> writes = List.of("update item set n = n + 1 where id = 3", "update item set id = 9 where id = 3",
				"delete from item where id = 3");
		List<String> firsts = new ArrayList<>(writes);
		firsts.add("insert into part values (3, 3, 0)");
		firsts.addAll(locks);
		List<String> seconds = new ArrayList<>(writes);
		seconds.add("insert into part values (4, 3, 0)");
		locks.forEach((lock) -> Subject.POLICIES.forEach((policy) -> seconds.add(lock + policy)));
		return firsts.stream().flatMap((first) -> seconds.stream().map((second) -> Arguments.of(first, second)));
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			id uuid primary key                 | id    | '00000000-0000-0000-0000-00000000000?'
			id text primary key                 | id    | 'key ?'
			id varchar(9) not null unique       | id    | 'key ?'
			id bigserial primary key            | id    | ?
			id numeric(9, 2) primary key        | id    | ?.5
			id date primary key                 | id    | '2020-01-0?'
			a int, b text, primary key (a, b)   | a, b  | 1, 'key ?'
			a int, b int, primary key (b, a)    | b, a  | ?, 1
			""")
	void rowsAreLockedWhateverTheirKey(String definition, String key, String value) throws Exception {
		String columns = definition.replaceAll(",? primary key( \\(.*)?| not null unique", "").replace("serial", "int");
		String steps = """
				A create table other (n int, $definition); \
				A create table other_child ($columns, foreign key ($key) references other ($key)); \
				A insert into other (n, $key) values (1, $1), (2, $2), (3, $3); A commit; \
				A select n from other where ($key) = ($1) for update; \
				B select n from other order by n limit 1 for no key update skip locked; \
				C select n from other order by n for share skip locked; \
				C select n from other order by n for key share skip locked; \
				C insert into other_child ($key) values ($2); C insert into other_child ($key) values ($1); \
				A update other set n = 4 where ($key) = ($1); A commit; C commit; \
				A select n from other where ($key) = ($2) for update; B update other set n = 5 where n = 2; B commit; \
				B delete from other where ($key) = ($2); A commit\
				""".replace("$definition", definition).replace("$columns", columns).replace("$key", key);
		for (String row : List.of("1", "2", "3")) {
			steps = steps.replace("$" + row, value.replace("?", row));
		}
		assertThat(run(steps)).as(both::told).isEqualTo(Lockstep.SAME);
		assertThat(both.answers()).as(both::told).containsExactly("ended", "error 23503", "ended");
	}

	/**
	 * Run steps until the first difference.
	 */
	private String run(String steps) throws Exception {
		both.begin();
		for (String step : steps.split("; *")) {
			int transaction = step.charAt(0) - 'A';
			assertThat(both.answers().get(transaction)).as("%s%nstill waits before %s", both.told(), step)
				.isNotEqualTo(Interleaving.WAITS);
			String outcome = both.step(transaction, step.substring(2));
			if (!outcome.equals(Lockstep.SAME)) {
				return outcome;
			}
		}
		return Lockstep.SAME;
	}

}
