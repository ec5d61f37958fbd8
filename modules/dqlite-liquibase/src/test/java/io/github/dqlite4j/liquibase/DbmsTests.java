package io.github.dqlite4j.liquibase;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;

import liquibase.ChecksumVersion;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.FastCheckService;
import liquibase.database.core.PostgresDatabase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.logging.LogService;
import liquibase.logging.Logger;
import liquibase.logging.core.AbstractLogger;
import liquibase.logging.core.JavaLogService;
import liquibase.parser.core.xml.XMLChangeLogSAXParser;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for the parts of a change log that are only meant for PostgreSQL.
 */
@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class DbmsTests {

	private static final String FILE = "log.xml";

	private static final String INDEX = "create unique index one on job (owner)";

	private static final String JOB = set("job", "", "<sql>create table job (owner int)</sql>");

	private static final String LATER = set("later", "", "<sql>create table later (id int)</sql>");

	private static final String ONLY = set("only", "dbms='postgresql'", "<sql>" + INDEX + "</sql>");

	private static final String MIXED = set("mixed", "",
			"<sql>create table job (owner int)</sql><sql dbms='postgresql'>" + INDEX + "</sql>");

	private static final Map<String, String> SETTING = Map.of("dqlite.dbms", "postgresql");

	private final TestDatabase database;

	DbmsTests(TestDatabase database) {
		this.database = database;
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "dbms='postgresql'><sql>" + INDEX + "</sql>", "><sql dbms='postgresql'>" + INDEX + "</sql>",
					"><preConditions onFail='MARK_RAN'><or><dbms type='postgresql'/></or></preConditions><sql>" + INDEX
							+ "</sql>",
					"><sql>create index one on job (owner)</sql><modifySql dbms='postgresql'>"
							+ "<replace replace='create' with='create unique'/></modifySql>" })
	void runsWhatIsMeantForPostgreSql(String rest) throws Exception {
		String log = JOB + "<changeSet id='unique' author='ada' " + rest + "</changeSet>";
		update(JOB);
		update(log);
		update(log + LATER);
		assertThat(this.database.query("select \"unique\" from pragma_index_list('job')")).containsExactly("1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "dbms='!postgresql'><sql>", "><sql dbms='!postgresql'>", "dbms='sqlite'><sql>",
			"><preConditions onFail='MARK_RAN'><not><dbms type='postgresql'/></not></preConditions><sql>" })
	void leavesOutWhatIsMeantForOtherDatabases(String start) throws Exception {
		update(JOB + ONLY + "<changeSet id='others' author='ada' " + start
				+ "create index other on job (owner)</sql></changeSet>");
		assertThat(objects()).containsExactly("job", "one");
	}

	@Test
	void warnsOfWhatAnOlderDatabaseGoesWithout() throws Exception {
		List<String> log = new ArrayList<>();
		Logger logger = new AbstractLogger() {
			@Override
			public void log(Level level, String message, Throwable failure) {
				log.add(level + " " + message);
			}
		};
		LogService service = new JavaLogService() {
			@Override
			@SuppressWarnings("rawtypes")
			public Logger getLog(Class type) {
				return logger;
			}
		};
		updateAsDqlite(JOB + ONLY);
		Scope.child(Scope.Attr.logService.name(), service, () -> update(
				JOB + ONLY + set("others", "dbms='!postgresql'", "<sql>create index other on job (owner)</sql>")));
		assertThat(objects()).containsExactly("job", "other");
		assertThat(log.toString()).contains("WARNING Left out on dqlite: The change set only",
				"WARNING Applied on dqlite: The change set others");
	}

	@ParameterizedTest
	@ValueSource(strings = { "dbms='!postgresql'", "dbms='sqlite'", "" })
	void takesThePropertyForPostgreSql(String dbms) throws Exception {
		update("<property name='text' value='varchar(7)' dbms='postgresql'/><property name='text' value='varchar(9)' "
				+ dbms + "/>" + set("job", "", "<sql>create table job (name ${text})</sql>"));
		assertThat(this.database.query("select type from pragma_table_info('job')")).containsExactly("varchar(7)");
	}

	@Test
	void runsAChangeSetThatIsAddedBeforeAppliedOnes() throws Exception {
		update(JOB + LATER);
		update(JOB + ONLY + LATER);
		assertThat(objects()).containsExactly("job", "later", "one");
	}

	@Test
	void leavesOutWhatPostgreSqlLeavesOut() throws Exception {
		update(JOB + ONLY.replace("postgresql", "oracle") + set("test", "dbms='postgresql' context='test'", ""));
		assertThat(objects()).containsExactly("job");
	}

	@Test
	void refusesAChangeLogThatWasParsedWithoutTheParts() throws Exception {
		assertThatException().isThrownBy(() -> updateParsedBefore(JOB + ONLY + set("ours", "dbms='dqlite'", "")))
			.withMessageContaining("change set only by ada. Let the update parse the file");
		assertThat(objects()).isEmpty();
	}

	@Test
	void keepsADatabaseThatHasSkippedTheLastChangeSet() throws Exception {
		updateAsDqlite(JOB + ONLY);
		update(JOB + ONLY);
		update(JOB + ONLY + LATER);
		update(JOB + ONLY + LATER);
		assertThat(objects()).containsExactly("job", "later");
	}

	@ParameterizedTest
	@ValueSource(strings = { "<sql dbms='postgresql'>" + INDEX + "</sql>",
			"<modifySql dbms='postgresql'><replace replace='int' with='bigint'/></modifySql>" })
	void keepsADatabaseThatHasSkippedAPart(String part) throws Exception {
		String job = set("job", "", "<sql>create table job (owner int)</sql>" + part);
		updateAsDqlite(job);
		update(job + LATER);
		update(job + LATER + ONLY);
		assertThat(objects()).containsExactly("job", "later");
	}

	@Test
	void keepsThePropertiesOfADatabaseWithoutChecksums() throws Exception {
		String log = "<property name='a' value='0' dbms='postgresql'/><property name='a' value='1' dbms='!postgresql'/>"
				+ JOB + set("first", "", insert("all", "${a}"));
		updateAsDqlite(log);
		this.database.execute("update databasechangelog set md5sum = null");
		update(log + set("second", "", insert("all", "${a}")));
		assertThat(this.database.query("select owner from job")).containsExactly("1", "1");
	}

	@Test
	void olderDatabaseThatHasSkippedNothingRunsAllFromNowOn() throws Exception {
		updateAsDqlite(JOB);
		update(JOB + LATER);
		update(JOB + LATER + ONLY);
		assertThat(objects()).containsExactly("job", "later", "one");
	}

	@Test
	void olderDatabaseRunsAChangeSetThatNoUpdateHasSeen() throws Exception {
		updateAsDqlite(JOB);
		update(JOB + LATER + ONLY);
		assertThat(objects()).containsExactly("job", "later", "one");
	}

	@Test
	void databaseThatHasSkippedAPartStopsAtANewOne() throws Exception {
		updateAsDqlite(MIXED);
		assertThatException().isThrownBy(() -> update(MIXED + LATER + ONLY)).withMessageContaining("change set only");
		update(MIXED + LATER + ONLY, SETTING);
		update(MIXED + LATER + ONLY + set("row", "dbms='postgresql'", insert("all", "1")));
		assertThat(objects()).containsExactly("job", "later", "one");
		assertThat(this.database.query("select owner from job")).containsExactly("1");
	}

	@Test
	void goesOnWithAHistoryFromPostgreSql() throws Exception {
		updateAsDqlite(MIXED.replace("postgresql", "dqlite"));
		write(MIXED);
		PostgresDatabase postgreSql = new PostgresDatabase();
		DirectoryResourceAccessor files = new DirectoryResourceAccessor(this.database.directory());
		String checksum = Scope.child(Map.of(Scope.Attr.database.name(), postgreSql),
				() -> new XMLChangeLogSAXParser().parse(FILE, new ChangeLogParameters(), files)
					.getChangeSets()
					.get(0)
					.generateCheckSum(ChecksumVersion.latest())
					.toString());
		this.database.execute("update databasechangelog set md5sum = '" + checksum + "'");
		update(MIXED + LATER);
		assertThat(objects()).containsExactly("job", "later", "one");
		assertThatException().isThrownBy(() -> update(MIXED.replace("owner int", "owner text")))
			.withMessageContaining("check sum");
	}

	@Test
	void selectsAndSumsAsPostgreSql() throws Exception {
		Files.writeString(this.database.directory().resolve("postgresql.sql"),
				"--liquibase formatted sql\n--changeset ada:sql dbms:postgresql\ninsert into job values (6);\n");
		Files.writeString(this.database.directory().resolve("plain.sql"), "insert into job values (5)");
		String log = "<property name='a' value='0' dbms='!postgresql'/>"
				+ "<property name='a' value='1' dbms='postgresql'/><property name='b' value='${a}'/><preConditions><dbms type='postgresql'/></preConditions>"
				+ JOB + set("1", "dbms='postgresql'", insert("all", "${b}"))
				+ set("0", "dbms='!postgresql'", insert("all", "0"))
				+ set("2", "", insert("postgresql", "2") + insert("!postgresql", "0"))
				+ set("3", "", "<preConditions><dbms type='postgresql'/></preConditions>" + insert("all", "3"))
				+ set("4", "",
						insert("all", "0") + "<modifySql dbms='postgresql'><replace replace='0' with='4'/></modifySql>")
				+ set("5", "", "<sqlFile dbms='postgresql' path='plain.sql'/>")
				+ "<include file='${database.typeName}.sql'/>";
		update(log);
		update(log, SETTING);
		assertThat(this.database.query("select owner from job")).containsExactly("1", "2", "3", "4", "5", "6");
		ChangeLogParameters parameters = new ChangeLogParameters();
		parameters.setDatabase("postgresql");
		parameters.set("database.typeName", "postgresql");
		DirectoryResourceAccessor files = new DirectoryResourceAccessor(this.database.directory());
		List<String> checksums = Scope.child(
				Map.of(Scope.Attr.database.name(), new PostgresDatabase(), Scope.Attr.resourceAccessor.name(), files),
				() -> new XMLChangeLogSAXParser().parse(FILE, parameters, files)
					.getChangeSets()
					.stream()
					.map((each) -> each.generateCheckSum(ChecksumVersion.latest()).toString())
					.toList());
		assertThat(this.database.query("select md5sum from databasechangelog order by orderexecuted"))
			.isEqualTo(checksums);
	}

	@Test
	void yieldsToWhatNamesDqlite() throws Exception {
		update("<property name='a' value='0' dbms='postgresql'/><property name='a' value='1' dbms='dqlite'/>"
				+ "<property name='b' value='0' dbms='dqlite'/>" + JOB
				+ set("1", "dbms='dqlite'", insert("all", "${a}"))
				+ set("0", "dbms='postgresql,!dqlite'", insert("all", "0"))
				+ set("2", "",
						"<preConditions><dbms type='dqlite'/></preConditions>" + insert("dqlite", "${b}")
								+ insert("!dqlite", "0"))
				+ set("3", "",
						insert("all", "0") + "<modifySql dbms='dqlite'><replace replace='0' with='3'/></modifySql>"),
				Map.of("b", "2"));
		assertThat(this.database.query("select owner from job")).containsExactly("1", "2", "3");
	}

	@Test
	void settingAcceptsTheChecksumsOfEarlierUpdates() throws Exception {
		String log = "<property name='a' value='0' dbms='postgresql'/><property name='a' value='1' dbms='!postgresql'/>"
				+ MIXED + set("other", "", insert("!postgresql", "2")) + set("row", "", insert("dqlite", "${a}"));
		updateAsDqlite(set("start", "", ""));
		updateParsedBefore(log);
		update(log + LATER + ONLY, SETTING);
		update(log + LATER + ONLY);
		assertThat(objects()).containsExactly("job", "later", "one");
		assertThatException().isThrownBy(() -> update(log.replace("owner int", "owner text"), SETTING))
			.withMessageContaining("check sum");
	}

	@ParameterizedTest
	@ValueSource(strings = { "all", "!postgresql" })
	void settingDoesNotRunASkippedChangeSetLate(String dbms) throws Exception {
		String next = set("next", "dbms='" + dbms + "'", insert("all", "1"));
		updateAsDqlite(JOB + next);
		assertThatException().isThrownBy(() -> update(JOB + ONLY + next, SETTING))
			.withMessageContaining("only by ada in log.xml is for postgresql");
		update(JOB + ONLY.replace("postgresql", "postgresql,!dqlite") + next, SETTING);
		assertThat(objects()).containsExactly("job");
		update(JOB + ONLY.replace("postgresql", "postgresql,dqlite") + next, SETTING);
		assertThat(objects()).containsExactly("job", "one");
	}

	@Test
	void settingIsNeverIgnored() throws Exception {
		assertThatException().isThrownBy(() -> update(JOB, Map.of("dqlite.dbms", "dqlite")))
			.withMessageContaining("is 'dqlite', but can only be postgresql. Remove it");
		updateAsDqlite(MIXED);
		assertThatException().isThrownBy(() -> update("<property name='dqlite.dbms' value='postgresql'/>" + MIXED))
			.withMessageContaining("not as a property");
	}

	private static String insert(String dbms, String owner) {
		return "<insert tableName='job' dbms='" + dbms + "'><column name='owner' valueNumeric='" + owner
				+ "'/></insert>";
	}

	private static String set(String id, String attributes, String changes) {
		return "<changeSet id='" + id + "' author='ada' " + attributes + ">" + changes + "</changeSet>";
	}

	private void write(String content) throws Exception {
		Files.writeString(this.database.directory().resolve(FILE), """
				<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
					xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
					xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
					http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
				%s</databaseChangeLog>""".formatted(content));
	}

	/**
	 * Leave the history of a database that has only answered to its own name.
	 */
	private void updateAsDqlite(String content) throws Exception {
		update(content.replace("'postgresql'", "'oracle'").replace("'!postgresql'", "'!oracle'"));
		this.database.execute("drop index \"DATABASECHANGELOG postgresql log.xml\"");
	}

	/**
	 * Outside an update, Liquibase parses a change log under the name dqlite.
	 */
	private void updateParsedBefore(String content) throws Exception {
		write(content);
		Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
		try (Liquibase liquibase = new Liquibase(FILE, new DirectoryResourceAccessor(this.database.directory()),
				new JdbcConnection(this.database.connect()))) {
			liquibase.getDatabaseChangeLog();
			liquibase.update("production");
		}
	}

	private void update(String content) throws Exception {
		update(content, Map.of());
	}

	private void update(String content, Map<String, String> parameters) throws Exception {
		write(content);
		// it would remember that the file has nothing to run
		Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
		try (Liquibase liquibase = new Liquibase(FILE, new DirectoryResourceAccessor(this.database.directory()),
				new JdbcConnection(this.database.connect()))) {
			parameters.forEach(liquibase::setChangeLogParameter);
			liquibase.update("production");
		}
	}

	private List<String> objects() throws Exception {
		return this.database.query("select name from sqlite_schema where tbl_name in ('job', 'later') order by name");
	}

}
