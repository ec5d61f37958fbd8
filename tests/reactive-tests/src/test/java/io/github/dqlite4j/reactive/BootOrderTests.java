package io.github.dqlite4j.reactive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.LeashedMain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A reactive application starts before the other member of its cluster.
 */
@Tag("slow")
class BootOrderTests {

	private static final String WAITING = "is waiting for its cluster";

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "--spring.liquibase.enabled=true", "--spring.sql.init.mode=always" })
	void firstUserOfTheDatabaseWaitsAndStopsOnSigterm(String user) throws IOException {
		DqliteNode.Builder other = DqliteNode.builder(this.directory.resolve("other")).address(FreePort.address());
		try (DqliteNode founder = other.start()) {
			DqliteNode.builder(this.directory.resolve("own"))
				.address(FreePort.address())
				.join(List.of(founder.address()))
				.start()
				.close();
		}
		try (JavaProcess application = launchUntilItWaits(user)) {
			application.terminate();
			assertThat(application.awaitEnd()).contains("Stopped dqlite node").doesNotContain("is killed");
			assertThat(application.exitStatus()).isEqualTo(143);
		}
		try (JavaProcess application = launchUntilItWaits(user); DqliteNode founder = other.start()) {
			assertThat(application.awaitEnd()).contains(founder.address(), "Started BootOrderTests");
		}
	}

	private JavaProcess launchUntilItWaits(String user) throws IOException {
		Path script = Files.writeString(this.directory.resolve("schema.sql"), "CREATE TABLE boot (id INT)");
		JavaProcess application = JavaProcess.start(LeashedMain.class, Main.class.getName(), user,
				"--spring.flyway.enabled=false", "--spring.sql.init.schema-locations=file:" + script,
				"--logging.level.root=info", "--spring.datasource.dqlite.node.isolation=process",
				"--spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("own"));
		Awaiting.until("it waits", () -> !application.isAlive() || application.output().contains(WAITING));
		assertThat(application.output()).contains(WAITING);
		return application;
	}

	public static final class Main {

		private Main() {
		}

		public static void main(String[] args) {
			new SpringApplicationBuilder(ShopApplication.class).web(WebApplicationType.NONE).run(args).close();
		}

	}

}
