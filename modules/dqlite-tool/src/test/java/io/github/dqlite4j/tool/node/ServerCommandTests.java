package io.github.dqlite4j.tool.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.tool.DqliteTool;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the options of {@link ServerCommand}.
 */
class ServerCommandTests {

	private static final NodeOptions DEFAULTS = NodeOptions.of(Path.of("x"));

	@TempDir
	private Path directory;

	@ParameterizedTest
	@EnumSource
	void hasAnOptionForEverySetting(NodeKey key) {
		String value = key.label().equals("BOOLEAN") ? String.valueOf(DEFAULTS.get(key).equals("false")) : "777";
		String typed = key.label().equals("FILE") ? value : " " + value + " ";
		assertThat(parse("x", "--" + key.key(), typed)).isEqualTo(DEFAULTS.with(key, value)).isNotEqualTo(DEFAULTS);
	}

	@Test
	void helpAndGuideNameEverySetting() throws Exception {
		String[] flags = Stream.of(NodeKey.values()).flatMap((key) -> key.flags().stream()).toArray(String[]::new);
		assertThat(Tool.run("server", "--help").ok().out()).contains(flags);
		assertThat(Files.readString(Path.of("..", "..", "docs", "tool.md"))).contains(flags);
	}

	@Test
	void readsValuesAsTheyAreTyped() {
		assertThat(parse("x", "--latency=2S", "--disk-reserve", "128", "--join", "a:1, b:2,", "--join", "c:3",
				"--shared-commit", "true"))
			.isEqualTo(DEFAULTS.with(NodeKey.NETWORK_LATENCY, "2000ms")
				.with(NodeKey.DISK_RESERVE, "128MB")
				.with(NodeKey.JOIN, "a:1,b:2,c:3"));
	}

	@Test
	void directoryWithASpaceAtItsEndStartsNothing() {
		Tool.run("server", "--data-dir", this.directory.resolve("data") + " ")
			.failed(ExitStatus.USAGE, "remove the spaces");
		assertThat(this.directory).isEmptyDirectory();
	}

	@ParameterizedTest
	@CsvSource({ "--voters, 2, odd and positive", "--snapshot-trailing, many, 'many'' of snapshot-trailing'",
			"--snapshot-threshold, 2000, they are 2000 and 1024", "--database, a b, the database name",
			"--ready-file, /no/such/ready, The --ready-file /no/such/ready", "--ready-file, src, Name a file in",
			"--shared-commit, false, --shared-commit=false is no longer possible" })
	void invalidValueStartsNothing(String flag, String value, String message) {
		Tool.run("server", "--data-dir", this.directory.toString(), flag, value).failed(ExitStatus.USAGE, message);
		assertThat(this.directory).isEmptyDirectory();
	}

	private static NodeOptions parse(String dataDirectory, String... options) {
		String[] arguments = Stream.concat(Stream.of("server", "--data-dir", dataDirectory), Stream.of(options))
			.toArray(String[]::new);
		return ((ServerCommand) DqliteTool.commandLine().parseArgs(arguments).subcommand().commandSpec().userObject())
			.options();
	}

}
