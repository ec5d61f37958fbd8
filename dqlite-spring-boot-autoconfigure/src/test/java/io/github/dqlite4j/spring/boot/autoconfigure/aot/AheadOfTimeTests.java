package io.github.dqlite4j.spring.boot.autoconfigure.aot;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.context.aot.AbstractAotProcessor.Settings;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an application that is compiled ahead of time and runs on the JVM.
 */
@Tag("slow")
class AheadOfTimeTests {

	@TempDir
	Path directory;

	@Test
	void buildStartsNoNodeAndTheApplicationRuns() throws Exception {
		Path data = this.directory.resolve("data");
		List<String> properties = List.of("--spring.datasource.dqlite.node.data-dir=" + data,
				"--spring.flyway.locations=classpath:db/guests", "--spring.main.web-application-type=none");
		Path classes = process(properties);
		assertThat(data).as("data directory created by the build").doesNotExist();
		assertThat(run(classes, properties)).contains("Starting AOT-processed")
			.contains(GuestApplication.FOUND + "1 [3, 2]")
			.contains("Stopped dqlite node");
		assertThat(data).isNotEmptyDirectory();
	}

	/**
	 * Run ahead-of-time processing like the {@code process-aot} goal of Boot's plugin.
	 * @return the directory of the classes
	 */
	private Path process(List<String> arguments) throws IOException {
		Path sources = this.directory.resolve("sources");
		Path classes = Files.createDirectories(this.directory.resolve("classes"));
		Settings settings = Settings.builder()
			.sourceOutput(sources)
			.resourceOutput(classes)
			.classOutput(classes)
			.groupId("io.github.dqlite4j")
			.artifactId("guests")
			.build();
		new SpringApplicationAotProcessor(GuestApplication.class, settings, arguments.toArray(String[]::new)).process();
		List<String> command = new ArrayList<>(
				List.of("-nowarn", "-proc:none", "-parameters", "-d", classes.toString(), "-cp", classPath(classes)));
		try (Stream<Path> files = Files.walk(sources)) {
			files.map(Path::toString).filter((file) -> file.endsWith(".java")).forEach(command::add);
		}
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, command.toArray(String[]::new))).isZero();
		return classes;
	}

	private String run(Path classes, List<String> arguments) throws Exception {
		List<String> program = new ArrayList<>(
				List.of("-Dspring.aot.enabled=true", "-cp", classPath(classes), GuestApplication.class.getName()));
		program.addAll(arguments);
		try (JavaProcess application = JavaProcess.start(this.directory.resolve("log"), List.of(), program)) {
			String output = application.awaitEnd();
			assertThat(application.exitStatus()).as(output).isEqualTo(GuestApplication.EXIT_CODE);
			return output;
		}
	}

	private static String classPath(Path classes) {
		return classes + File.pathSeparator + System.getProperty("java.class.path");
	}

}
