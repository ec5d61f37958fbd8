package io.github.dqlite4j.spring.boot.autoconfigure.development;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.internal.node.NodeStatus;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.util.OSInfo;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for applications with a development node, which is configured or replaces the
 * engine on other systems. Those are simulated.
 */
@Tag("slow")
class DevelopmentNodeTests {

	private static final String WARNING = "The application uses a development node instead of the dqlite engine";

	private static final String MODULE = "dqlite-development-node";

	@TempDir
	Path directory;

	private ApplicationContextRunner runner(String... properties) {
		return withoutEngine().withPropertyValues("spring.datasource.dqlite.node.engine=development")
			.withPropertyValues(properties);
	}

	private ApplicationContextRunner withoutEngine() {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
							JdbcTemplateAutoConfiguration.class, JdbcClientAutoConfiguration.class))
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + this.directory);
	}

	@Test
	void runsIfConfigured() {
		runner().run((context) -> {
			JdbcClient jdbc = context.getBean(JdbcClient.class);
			jdbc.sql("CREATE TABLE t (a)").update();
			assertThat(jdbc.sql("INSERT INTO t VALUES (7)").update()).isOne();
			assertThat(context.getBean(NodeStatus.class).describe()).contains("development node without replication");
		});
		assertThat(this.directory.resolve("app.sqlite")).exists();
	}

	/**
	 * The documented configuration for tests.
	 */
	@Test
	void randomDirectorySeparatesApplications() {
		String[] arguments = { "--spring.flyway.enabled=false", "--spring.datasource.dqlite.node.engine=development",
				"--spring.datasource.dqlite.node.data-dir=" + this.directory + "/${random.uuid}" };
		try (ConfigurableApplicationContext one = SpringApplication.run(LaptopApplication.class, arguments);
				ConfigurableApplicationContext other = SpringApplication.run(LaptopApplication.class, arguments)) {
			for (ApplicationContext context : List.of(one, other)) {
				context.getBean(JdbcClient.class).sql("CREATE TABLE t (a)").update();
			}
		}
	}

	@Test
	void cannotJoinACluster() {
		runner("spring.datasource.dqlite.node.join=127.0.0.1:9002").run((context) -> assertThat(context).getFailure()
			.rootCause()
			.isInstanceOf(DqliteConfigurationException.class)
			.hasMessageContainingAll("spring.datasource.dqlite.node.join is 127.0.0.1:9002", "can't join a cluster"));
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void runsWithTheSecretPlain() {
		runner("spring.datasource.dqlite.secret=plain").run(
				(context) -> assertThat(context.getBean(JdbcClient.class).sql("SELECT 7").query(Integer.class).single())
					.isEqualTo(7));
	}

	@Test
	void replacesTheEngineOnMacOs() throws Exception {
		assertReplacesTheEngine("Mac OS X");
	}

	@Test
	@Tag("slow")
	void replacesTheEngineOnWindows() throws Exception {
		assertReplacesTheEngine("Windows 11");
	}

	@Test
	void replacesTheEngineInAShellWithASecret() throws Exception {
		assertThat(runOn("Mac OS X", "", 0, "--DQLITE_SECRET=" + ClusterSecret.generate().text()))
			.contains(LaptopApplication.READ + "hello");
	}

	private void assertReplacesTheEngine(String system) throws Exception {
		String output = runOn(system, "", 0);
		assertThat(output).contains(LaptopApplication.READ + "hello")
			.containsOnlyOnce(WARNING)
			.contains("A dqlite node cannot run on " + system);
	}

	/**
	 * For example on Alpine, for which earlier releases had no engine.
	 */
	@Test
	void keepsServingItsDataWhereTheEngineNowLoads() {
		runner().run((context) -> context.getBean(JdbcClient.class).sql("CREATE TABLE t AS SELECT 7 AS a").update());
		withoutEngine().run((context) -> assertThat(
				context.getBean(JdbcClient.class).sql("SELECT a FROM t").query(Integer.class).single())
			.isEqualTo(7));
		runner("spring.datasource.dqlite.node.engine=dqlite").run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining("holds the data of a development node"));
	}

	@Test
	@Tag("slow")
	void replacesAnEngineThatCannotBeLoaded() throws Exception {
		for (String platform : List.of("linux-x86-64", "linux-aarch64")) {
			Path engines = this.directory.resolve("io/github/dqlite4j/native").resolve(platform);
			Files.writeString(Files.createDirectories(engines).resolve("libdqlite.so.0"), "no library");
		}
		String output = run(List.of(), this.directory + File.pathSeparator + classPathWithout(""), 0);
		assertThat(output).contains(LaptopApplication.READ + "hello")
			.containsOnlyOnce(WARNING)
			.contains("The dqlite engine was not found", "the loader says: ");
	}

	@Test
	@Tag("slow")
	void doesNotReplaceTheEngineInACluster() throws Exception {
		assertThat(runOn("Mac OS X", "", 1, "--spring.datasource.dqlite.node.join=127.0.0.1:9002"))
			.contains("APPLICATION FAILED TO START", "A dqlite node cannot run on Mac OS X",
					"spring.datasource.dqlite.node.join is 127.0.0.1:9002")
			.doesNotContain(WARNING);
		assertThat(this.directory.resolve("data")).doesNotExist();
	}

	@Test
	@Tag("slow")
	void suggestsTheMissingModule() throws Exception {
		assertThat(runOn("Mac OS X", MODULE, 1)).contains("APPLICATION FAILED TO START",
				"add the optional dependency io.github.dqlite4j:" + MODULE);
	}

	/**
	 * Run the application on a simulated operating system, with SQLite's library for the
	 * real one.
	 */
	private String runOn(String system, String missing, int status, String... arguments)
			throws IOException, InterruptedException {
		String library = "/org/sqlite/native/" + OSInfo.getNativeLibFolderPathForCurrentOS() + "/libsqlitejdbc.so";
		try (InputStream in = Objects.requireNonNull(OSInfo.class.getResourceAsStream(library))) {
			Files.copy(in, this.directory.resolve("libsqlitejdbc.so"));
		}
		return run(List.of("-D" + LaptopApplication.SYSTEM + "=" + system, "-Dorg.sqlite.lib.path=" + this.directory,
				"-Dorg.sqlite.lib.name=libsqlitejdbc.so"), classPathWithout(missing), status, arguments);
	}

	private String run(List<String> options, String classPath, int status, String... arguments)
			throws IOException, InterruptedException {
		List<String> command = JavaProcess.command(options.toArray(String[]::new));
		command.addAll(List.of("-cp", classPath, LaptopApplication.class.getName(), "--spring.flyway.enabled=false",
				"--spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("data")));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isEqualTo(status);
		return output;
	}

	private static String classPathWithout(String module) {
		return Stream.of(System.getProperty("java.class.path").split(Pattern.quote(File.pathSeparator)))
			.filter((entry) -> module.isEmpty() || !entry.contains(module))
			.collect(Collectors.joining(File.pathSeparator));
	}

}
