package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.flyway.DqliteFlywayAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.hibernate.DqliteHibernateAutoConfiguration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for the first start of an application that still has settings for PostgreSQL,
 * whose driver is not on the class path.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class LeftoverTests {

	private static final String URL = "jdbc:postgresql://127.0.0.1/app?password=secret";

	private static final String SETTING = "spring.datasource.dqlite.database=shop";

	private final SpringApplication application = new SpringApplication(WithFlyway.class);

	@TempDir
	Path directory;

	private CapturedOutput output;

	@BeforeEach
	void prepare(CapturedOutput output) {
		this.output = output;
		this.application.setWebApplicationType(WebApplicationType.NONE);
	}

	@Test
	void namesTheLinesOfAFile() throws Exception {
		Path file = Files.writeString(this.directory.resolve("old.properties"),
				"spring.datasource.url=" + URL + "\nspring.jpa.database=postgresql\n");
		assertThat(report("spring.config.import=file:" + file)).contains("spring.datasource.url=jdbc:postgresql:...")
			.contains("old.properties] - 1:23")
			.contains("To use dqlite, remove spring.datasource.url, spring.jpa.database.")
			.doesNotContain("secret");
	}

	@ParameterizedTest
	@ValueSource(strings = { "org.postgresql.Driver", "org.h2.Driver" })
	void namesADriverClass(String driver) {
		assertThat(report("spring.datasource.driver-class-name=" + driver,
				"spring.datasource.embedded-database-connection=none"))
			.contains("To use dqlite, remove spring.datasource.driver-class-name");
	}

	@ParameterizedTest
	@ValueSource(strings = { URL, "${spring.datasource.url}" })
	void namesTheUrlOfFlyway(String url) {
		assertThat(report(node(), "spring.flyway.url=" + url)).contains("To use dqlite, remove spring.flyway.url.");
	}

	@Test
	void namesAUrlWhoseVariableIsGone() {
		assertThat(report("spring.datasource.url=${OLD_DATABASE_URL}"))
			.contains("To use dqlite, remove spring.datasource.url.");
	}

	@Test
	void namesAPropertyOfTheOldDriver() {
		String name = "spring.datasource.hikari.data-source-properties.socketTimeout";
		assertThat(report(node(), name + "=30")).contains("To use dqlite, remove " + name + ".",
				"from property source");
	}

	@Test
	void acceptsPostgreSqlAsTheDialectOfJooq() {
		start(node(), "spring.jooq.sql-dialect=postgres").close();
		assertThat(this.output).contains("Using the dqlite database");
	}

	@Test
	void acceptsADialectWhosePackageSoundsLikeAnotherDatabase() {
		start(node(), "spring.jpa.properties.hibernate.dialect=com.example.oauth2.OwnDialect").close();
		assertThat(this.output).contains("Using the dqlite database");
	}

	@Test
	void namesAContainer() {
		this.application.addInitializers((context) -> {
			RootBeanDefinition details = new RootBeanDefinition(JdbcConnectionDetails.class,
					() -> new Container(URL, "app", "secret"));
			new ContainerImageMetadata("postgres:17").addTo(details);
			((BeanDefinitionRegistry) context).registerBeanDefinition("jdbcConnectionDetailsForDb", details);
		});
		assertThat(report(SETTING))
			.contains("remove the @ServiceConnection container or Docker Compose service postgres:17.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.jpa.database=postgresql",
			"spring.jpa.database-platform=org.hibernate.dialect.PostgreSQLDialect",
			"spring.jpa.properties.hibernate.dialect=org.hibernate.dialect.PostgreSQL95Dialect" })
	void namesADialect(String setting) {
		this.application.addPrimarySources(List.of(WithHibernate.class));
		assertThat(report(node(), setting)).contains("To use dqlite, remove " + setting.split("=")[0] + ".");
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void warnsIfItsSettingsAreIgnored() {
		start("spring.datasource.url=jdbc:h2:mem:leftover", SETTING).close();
		assertThat(this.output).containsPattern("WARN.*backs off because of spring.datasource.url=jdbc:h2:mem:leftover")
			.doesNotContain("Using the dqlite database");
	}

	@Test
	void onlyMentionsAnotherDatabaseWithoutItsSettings() {
		start("spring.datasource.url=jdbc:h2:mem:chosen").close();
		assertThat(this.output).containsPattern("INFO.*backs off because of spring.datasource.url")
			.doesNotContain("do not apply");
	}

	@Test
	void refusesToMigrateAnotherDatabaseThatAnswers() {
		assertThat(report(node(), "spring.flyway.url=jdbc:h2:mem:migrated"))
			.contains("To use dqlite, remove spring.flyway.url.");
		assertThat(this.directory).isEmptyDirectory();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void saysWhichDatabaseIsInUse(boolean verbatim) {
		start(node(), "spring.datasource.dqlite.database=shop", "spring.datasource.dqlite.verbatim=" + verbatim)
			.close();
		assertThat(this.output).containsOnlyOnce("Using the dqlite database shop with an embedded node")
			.containsPattern("embedded node, at \\[.*]" + (verbatim ? ", verbatim" : "") + "\\R");
	}

	@Test
	void runsTheScriptsForPostgreSqlIfThereAreNoneForDqlite() throws Exception {
		script("h2/V1__a.sql", "of_h2");
		script("postgresql/V1__a.sql", "first");
		assertThat(migrate("{vendor}")).containsExactly("first");
		script("postgresql/V2__b.sql", "second");
		assertThat(migrate("{vendor}")).containsExactly("first", "second");
	}

	@Test
	void prefersTheScriptsForDqlite() throws Exception {
		script("postgresql/V1__a.sql", "theirs");
		script("dqlite/V1__a.sql", "ours");
		assertThat(migrate("{vendor}")).containsExactly("ours");
	}

	@Test
	void refusesADatabaseThatWasMigratedWithoutTheScriptsForPostgreSql() throws Exception {
		script("postgresql/V1__a.sql", "skipped");
		script("common/V2__b.sql", "common");
		migrate("common");
		assertThat(report(node(), locations("common", "{vendor}"))).contains("has run none of them", "V1__a.sql",
				"Replace {vendor} in spring.flyway.locations");
		assertThat(migrate("common")).containsExactly("common");
	}

	@Test
	void leavesOutTheScriptsThatPostgreSqlWouldNotRunEither() throws Exception {
		script("mysql/V1__a.sql", "theirs");
		script("common/V2__b.sql", "common");
		assertThat(migrate("common", "{vendor}")).containsExactly("common");
	}

	@Test
	void namesTheLocationIfAllScriptsAreForOthers() throws Exception {
		script("mysql/V1__a.sql", "theirs");
		assertThat(report(node(), locations("{vendor}"))).contains("Replace {vendor} in spring.flyway.locations");
	}

	@Test
	void readsTheScriptsOfMySqlWithTheSetting() throws Exception {
		script("mysql/V1__a.sql", "quoted (id int, a text default 'it\\'s'); create table last");
		start(node(), locations("{vendor}"), "spring.datasource.dqlite.mysql-scripts=true").close();
		assertThat(migrate("mysql")).containsExactlyInAnyOrder("quoted", "last");
	}

	private void script(String path, String table) throws Exception {
		Path file = this.directory.resolve("db").resolve(path);
		Files.createDirectories(file.getParent());
		Files.writeString(file, "create table " + table + " (id int);");
	}

	private String locations(String... names) {
		return "spring.flyway.locations=" + String.join(",",
				Stream.of(names).map((name) -> "filesystem:" + this.directory + "/db/" + name).toList());
	}

	private List<String> migrate(String... locations) {
		try (ConfigurableApplicationContext context = start(node(), locations(locations))) {
			return new JdbcTemplate(context.getBean(DataSource.class))
				.queryForList("select name from sqlite_schema where sql like '%(id int%' order by name", String.class);
		}
	}

	private String node() {
		return "spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("data");
	}

	private ConfigurableApplicationContext start(String... properties) {
		return this.application.run(Stream.of(properties).map((property) -> "--" + property).toArray(String[]::new));
	}

	private String report(String... properties) {
		assertThatException().isThrownBy(() -> start(properties).close());
		assertThat(this.output).contains("APPLICATION FAILED TO START");
		return this.output.toString().substring(this.output.toString().indexOf("APPLICATION FAILED TO START"));
	}

	private record Container(String getJdbcUrl, String getUsername,
			String getPassword) implements JdbcConnectionDetails {
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DqliteFlywayAutoConfiguration.class, FlywayAutoConfiguration.class })
	static class WithFlyway {

	}

	@Configuration(proxyBeanMethods = false)
	@EntityScan("io.github.dqlite4j.spring.boot.autoconfigure.together")
	@ImportAutoConfiguration({ DqliteHibernateAutoConfiguration.class, HibernateJpaAutoConfiguration.class })
	static class WithHibernate {

	}

}
