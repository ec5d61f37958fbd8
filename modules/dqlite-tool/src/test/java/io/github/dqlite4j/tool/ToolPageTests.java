package io.github.dqlite4j.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the commands and options in the manual with those of the tool.
 */
class ToolPageTests {

	private static final Path ROOT = Path.of("../..");

	private static final String OPTION = "[ `\\[](--[a-z][a-z0-9-]*|-[a-z]\\b)";

	private final Map<String, CommandLine> commands = DqliteTool.commandLine().getSubcommands();

	@Test
	void tableHasExactlyTheCommands() throws IOException {
		List<String> usages = usagesIn("Commands");
		assertThat(usages).map((usage) -> usage.split(" ")[0]).hasSameElementsAs(this.commands.keySet());
		assertThat(usages).allSatisfy(this::isKnown);
	}

	@Test
	void optionsBelongToTheirCommands() throws IOException {
		assertThat(usagesIn("Options for backups and migration")).isNotEmpty().allSatisfy(this::isKnown);
		assertThat(usagesIn("SQL shell")).isNotEmpty().allSatisfy((option) -> isKnown("sql " + option));
	}

	@Test
	void referenceHasExactlyTheOptions() throws IOException {
		String reference = Files.readString(ROOT.resolve("docs/tool.md"))
				+ Files.readString(ROOT.resolve("docs/archive.md"));
		List<String> named = find(OPTION, reference).filter((name) -> name.startsWith("--")).toList();
		List<OptionSpec> options = this.commands.values()
			.stream()
			.flatMap((command) -> command.getCommandSpec().options().stream())
			.toList();
		assertThat(named)
			.containsAll(options.stream().filter((option) -> !option.hidden()).map(OptionSpec::longestName).toList())
			.isSubsetOf(options.stream().flatMap((option) -> Stream.of(option.names())).toList());
	}

	@Test
	void examplesOfAllPagesUseKnownCommandsAndOptions() throws IOException {
		StringBuilder manual = new StringBuilder(Files.readString(ROOT.resolve("README.md")));
		try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
			for (Path page : files.filter((file) -> file.toString().endsWith(".md")).toList()) {
				manual.append(Files.readString(page).replace("\\\n", ""));
			}
		}
		Stream<String> inBlocks = find("(?s)```(.+?)```", manual)
			.flatMap((block) -> find("(?m)^[ $]*dqlite ([a-z][^|\n]*)", block));
		assertThat(Stream.concat(inBlocks, find("`dqlite ([a-z][^`]*)`", manual))).isNotEmpty()
			.allSatisfy(this::isKnown);
	}

	private void isKnown(String usage) {
		String name = usage.split("\\s")[0];
		assertThat(this.commands.keySet()).contains(name);
		assertThat(find(OPTION, usage)).isSubsetOf(this.commands.get(name).getCommandSpec().optionsMap().keySet());
	}

	private static List<String> usagesIn(String heading) throws IOException {
		String page = Files.readString(ROOT.resolve("docs/tool.md"));
		String section = page.split("\n## " + heading + "\n")[1].split("\n## ")[0];
		return find("(?m)^\\| (.+?) \\|", section).flatMap((cell) -> find("`(.+?)`", cell)).toList();
	}

	private static Stream<String> find(String regex, CharSequence text) {
		return Pattern.compile(regex).matcher(text).results().map((match) -> match.group(1));
	}

}
