package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.Map;
import java.util.TimeZone;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.CoreMigrationType;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.flywaydb.core.api.output.MigrateResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class MigrateTests {

	@Test
	void appliesMigrationsInOrder(TestDatabase database) throws SQLException {
		database.script("V1__people.sql", "create table person(id integer primary key autoincrement, name text);")
			.script("V2__ada.sql", "insert into person(name) values ('Ada'); insert into person(name) values ('Bob');");
		MigrateResult result = database.flyway().migrate();
		assertThat(result.migrationsExecuted).isEqualTo(2);
		assertThat(result.targetSchemaVersion).isEqualTo("2");
		assertThat(database.flyway().migrate().migrationsExecuted).isZero();
		assertThat(database.query("select name from person order by id")).containsExactly("Ada", "Bob");
		assertThat(database.applied()).containsExactly("1 people 1", "2 ada 1");
	}

	@Test
	void readsTheTimeOfAMigrationInAnyTimeZone(TestDatabase database) {
		Instant before = Instant.now();
		database.script("V1__people.sql", "create table person(id integer primary key)");
		database.flyway().migrate();
		TimeZone zone = TimeZone.getDefault();
		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
		try {
			Date installedOn = database.flyway().info().current().getInstalledOn();
			assertThat(installedOn.toInstant()).isBetween(before.minus(Duration.ofSeconds(1)),
					Instant.now().plusSeconds(1));
		}
		finally {
			TimeZone.setDefault(zone);
		}
	}

	@Test
	void readsTheHistory(TestDatabase database) {
		database.script("V1__people.sql", "create table person(id integer primary key)");
		database.flyway().migrate();
		database.script("V2__more.sql", "create table more(id integer primary key)");
		MigrationInfo[] all = database.flyway().info().all();
		assertThat(all).extracting(MigrationInfo::getState)
			.containsExactly(MigrationState.SUCCESS, MigrationState.PENDING);
		MigrationInfo applied = all[0];
		assertThat(applied.getType()).isEqualTo(CoreMigrationType.SQL);
		assertThat(applied.getDescription()).isEqualTo("people");
		assertThat(applied.getInstalledRank()).isEqualTo(1);
		assertThat(applied.getChecksum()).isNotNull();
		assertThat(applied.getExecutionTime()).isNotNegative();
		assertThat(applied.getInstalledBy()).isEqualTo(System.getProperty("user.name"));
	}

	@Test
	void detectsAndRepairsAChangedChecksum(TestDatabase database) {
		database.script("V1__people.sql", "create table person(id integer primary key)");
		database.flyway().migrate();
		database.flyway().validate();
		database.script("V1__people.sql", "create table person(id integer primary key /* changed */)");
		assertThatExceptionOfType(FlywayValidateException.class).isThrownBy(() -> database.flyway().migrate())
			.withMessageContaining("checksum mismatch");
		database.flyway().repair();
		database.flyway().validate();
	}

	@Test
	void repeatsAChangedRepeatableMigration(TestDatabase database) throws SQLException {
		database.script("V1__people.sql", "create table person(id integer primary key autoincrement, name text)")
			.script("R__names.sql", "drop view if exists names; create view names as select name from person");
		assertThat(database.flyway().migrate().migrationsExecuted).isEqualTo(2);
		assertThat(database.flyway().migrate().migrationsExecuted).isZero();
		database.script("R__names.sql", "drop view if exists names; create view names as select id, name from person");
		assertThat(database.flyway().migrate().migrationsExecuted).isEqualTo(1);
		assertThat(database.query("select count(*) from pragma_table_info('names')")).containsExactly("2");
	}

	@Test
	void replacesPlaceholders(TestDatabase database) throws SQLException {
		database.script("V1__people.sql",
				"create table ${prefix}_person(name text); insert into ${prefix}_person values ('${flyway:database}')");
		database.configure().placeholders(Map.of("prefix", "hr")).load().migrate();
		assertThat(database.query("select name from hr_person"))
			.containsExactly(database.url().substring(database.url().lastIndexOf('/') + 1));
	}

	@Test
	void appliesAGroupInOneTransaction(TestDatabase database) throws SQLException {
		database.script("V1__people.sql", "create table person(id integer primary key)")
			.script("V2__wrong.sql", "create table wrong(");
		Flyway grouped = database.configure().group(true).load();
		assertThatExceptionOfType(FlywayException.class).isThrownBy(grouped::migrate);
		assertThat(database.objects()).isEmpty();
		database.script("V2__wrong.sql", "create table wrong(id integer)");
		assertThat(grouped.migrate().migrationsExecuted).isEqualTo(2);
	}

	@Test
	void baselinesAnExistingSchema(TestDatabase database) throws SQLException {
		database.execute("create table person(id integer primary key)");
		database.script("V1__people.sql", "create table person(id integer primary key)")
			.script("V2__teams.sql", "create table team(id integer primary key)");
		assertThatExceptionOfType(FlywayException.class).isThrownBy(() -> database.flyway().migrate())
			.withMessageContaining("non-empty schema");
		database.configure().baselineVersion("1").baselineDescription("it's old").load().baseline();
		assertThat(database.flyway().migrate().migrationsExecuted).isEqualTo(1);
		assertThat(database.applied()).containsExactly("1 it's old 1", "2 teams 1");
	}

	@Test
	void baselinesOnMigrate(TestDatabase database) throws SQLException {
		database.execute("create view one as select 1");
		database.script("V2__teams.sql", "create table team(id integer primary key)");
		database.configure().baselineOnMigrate(true).load().migrate();
		assertThat(database.applied()).containsExactly("1 << Flyway Baseline >> 1", "2 teams 1");
	}

	@Test
	void usesAnotherHistoryTable(TestDatabase database) throws SQLException {
		database.script("V1__people.sql", "create table person(id integer primary key)");
		Flyway flyway = database.configure().table("my \"history\"").load();
		flyway.migrate();
		flyway.validate();
		assertThat(Arrays.stream(flyway.info().applied()).map((info) -> info.getVersion().getVersion()))
			.containsExactly("1");
		assertThat(database.query("select version from \"my \"\"history\"\"\"")).containsExactly("1");
	}

	@Test
	void configuredSchemaIsThisDatabase(TestDatabase database) throws SQLException {
		database.script("V1__a.sql", "create table ${flyway:defaultSchema}.a (x); insert into shop.a values (1)");
		Flyway flyway = database.configure().schemas("shop", "public").createSchemas(false).load();
		assertThat(flyway.migrate().migrationsExecuted).isOne();
		database.script("V2__b.sql", "insert into shop.a values (2)");
		assertThat(database.configure().defaultSchema("shop").load().migrate().migrationsExecuted).isOne();
		assertThat(database.query("select x from a")).containsExactly("1", "2");
		assertThatExceptionOfType(FlywayException.class)
			.isThrownBy(() -> database.configure().defaultSchema("tenant").load().migrate())
			.withMessageContaining("tenant.a can't exist beside shop.a");
		database.configure().defaultSchema("tenant").load().clean();
		flyway.clean();
		assertThat(database.query("select name from sqlite_schema")).isEmpty();
	}

	@Test
	void schemaOfAScriptIsRemembered(TestDatabase database) throws SQLException {
		database.script("V1__a.sql", "create schema if not exists shop; create table shop.a (x)").flyway().migrate();
		database.script("V2__b.sql", "insert into shop.a values (2)");
		// with another URL, the driver knows as little as in another process
		database.configure().dataSource(database.url().replace("127.0.0.1", "localhost"), null, null).load().migrate();
		assertThat(database.query("select x from a")).containsExactly("2");
	}

	@Test
	void continuesTheHistoryOfAnotherDatabase(TestDatabase database) throws SQLException {
		database.execute(
				"""
						create table flyway_schema_history (installed_rank integer not null, version character varying(50),
							description character varying(200) not null, type character varying(20) not null,
							script character varying(1000) not null, checksum integer, installed_by character varying(100) not null,
							installed_on timestamp without time zone default now() not null, execution_time integer not null,
							success boolean not null);
						insert into flyway_schema_history values
							(1, '1', 'a', 'SQL', 'V1__a.sql', 0, 'app', '2026-01-02 03:04:05.678', 9, 't')""");
		database.script("V1__a.sql", "").script("V2__b.sql", "create table shop.b (x)");
		assertThat(database.configure().defaultSchema("shop").load().migrate().migrationsExecuted).isOne();
		assertThat(database.objects()).containsExactly("table b", "table dqlite_definition");
	}

	@Test
	void eachSchemaHasItsOwnTablesAndHistory(TestDatabase database) throws SQLException {
		database.script("V1__a.sql",
				"create table of_${flyway:defaultSchema} (x); insert into of_${flyway:defaultSchema} values (1)");
		Flyway sales = database.configure().schemas("sales", "spare").load();
		Flyway stock = database.configure().schemas("stock").load();
		for (int expected = 1; expected >= 0; expected--) {
			assertThat(sales.migrate().migrationsExecuted).isEqualTo(expected);
			assertThat(stock.migrate().migrationsExecuted).isEqualTo(expected);
		}
		database.execute("create table spare.t (x)");
		sales.clean();
		assertThat(database.query("select x from stock.of_stock")).containsExactly("1");
		assertThat(database.objects()).doesNotContain("table t", "table of_sales");
		assertThat(stock.migrate().migrationsExecuted).isZero();
		assertThat(sales.migrate().migrationsExecuted).isOne();
		database.execute("drop schema stock cascade");
		assertThat(stock.migrate().migrationsExecuted).isOne();
	}

	@Test
	void cleaningAnotherSchemaLeavesPublic(TestDatabase database) throws SQLException {
		database.script("V1__a.sql", "create table a (x); insert into a values (1)").flyway().migrate();
		database.configure().schemas("other").load().clean();
		database.configure().schemas("other").load().clean();
		assertThat(database.query("select x from a")).containsExactly("1");
	}

	@Test
	void scriptCreatesTwoSchemasAndLeavesNoSearchPath(TestDatabase database) throws SQLException {
		database.script("V1__a.sql",
				"create schema sales; create schema stock; create table sales.a (x); set search_path to stock; create table b (x)")
			.script("V2__b.sql", "create table c (x)")
			.flyway()
			.migrate();
		assertThat(database.query("select count(*) from sales.a, stock.b, public.c")).containsExactly("0");
	}

	@Test
	void tablesOfAnEarlierReleaseStayInTheConfiguredSchema(TestDatabase database) throws SQLException {
		database.script("V1__a.sql", "create table a (x)").configure().defaultSchema("shop").load().migrate();
		database.execute("drop table dqlite_definition");
		database.script("V2__b.sql",
				"create schema if not exists shop; create table if not exists shop.a (x); insert into shop.a values (1)");
		String elsewhere = database.url().replace("127.0.0.1", "localhost");
		database.configure().dataSource(elsewhere, null, null).defaultSchema("shop").load().migrate();
		assertThat(database.query("select x from a")).containsExactly("1");
		// the driver knows Flyway's schema while a connection is open, as in a pool
		try (Connection _ = database.connect()) {
			database.configure().defaultSchema("shop").load().migrate();
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> database.execute("drop schema public cascade"))
				.withMessageContaining("DROP TABLE");
		}
		assertThatExceptionOfType(FlywayException.class).isThrownBy(() -> database.flyway().migrate())
			.withMessageContaining("spring.flyway.default-schema");
	}

	@Test
	void mainMeansPublic(TestDatabase database) {
		assertThat(database.configure().defaultSchema("main").load().migrate().migrationsExecuted).isZero();
		assertThat(database.configure().defaultSchema("PUBLIC").load().migrate().success).isTrue();
	}

}
