package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that readers find their way: from the README, from a link, and from a message.
 */
class ManualTests {

	private static final Path ROOT = Path.of("../..");

	private static final Pattern SOURCE = Pattern
		.compile("Dockerfile|dqlite|run|.+\\.(java|c|h|pl|sh|xml|ya?ml|service|properties|json|js|html)");

	/** The pages, without their blocks of code. */
	private static final Map<Path, String> pages = new TreeMap<>();

	private static final Map<Path, String> sources = new TreeMap<>();

	@BeforeAll
	static void readProject() throws IOException {
		read(ROOT);
	}

	@Test
	void linksAndAnchorsResolve() {
		List<Link> links = pages.keySet().stream().flatMap(ManualTests::linksOf).toList();
		assertThat(links).isNotEmpty().filteredOn(Link::isBroken).isEmpty();
	}

	@Test
	void pagesThatSourcesNameExist() {
		List<Link> links = new ArrayList<>();
		sources.forEach((file, text) -> find("(docs/[\\w/-]+\\.md(#[\\w-]+)?)", text)
			.forEach((name) -> links.add(Link.of(file, ROOT, name))));
		assertThat(links).isNotEmpty().filteredOn(Link::isBroken).isEmpty();
	}

	@Test
	void readmeLeadsToEveryPage() {
		Set<Path> unreached = new HashSet<>(pages.keySet());
		visit(ROOT.resolve("README.md"), unreached);
		assertThat(unreached).isEmpty();
	}

	@Test
	void onlyThePagesOfReleasesNameCommits() {
		Pattern commit = Pattern.compile("\\b(?!\\d+\\b|[a-f]+\\b)([0-9a-f]{7,12}|[0-9a-f]{40})\\b(?!-)");
		assertThat(pages.keySet()).filteredOn((page) -> commit.matcher(pages.get(page)).find())
			.extracting((page) -> page.getFileName().toString())
			.contains("releasing.md")
			.isSubsetOf("CHANGELOG.md", "upgrading.md", "older-data.md", "releasing.md");
	}

	@Test
	void troubleshootingQuotesMessagesOfTheProduct() {
		String literals = sources.keySet()
			.stream()
			.filter((file) -> file.toString().matches("[./]+(modules|dqlite-).*/src/(main|build)/.*"))
			.map((file) -> find("\"((?:[^\"\\\\\n]++|\\\\.)*+)\"", sources.get(file)).collect(Collectors.joining()))
			.collect(Collectors.joining("\n"));
		List<String> quotes = find("(?m)^\\|(.+?)\\|", pages.get(ROOT.resolve("docs/troubleshooting.md")))
			.flatMap((cell) -> find("`(.+?)`", cell))
			.toList();
		// a value is either left out between two literals, or a placeholder in one
		assertThat(quotes).isNotEmpty()
			.filteredOn((quote) -> !literals.contains(quote.replace("…", ""))
					&& !literals.contains(quote.replace("…", "{}")))
			.isEmpty();
	}

	private static void read(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			for (Path file : files.toList()) {
				String name = file.getFileName().toString();
				if (Files.isDirectory(file)) {
					if (!name.matches("target|\\.(?!ci$).*")) {
						read(file);
					}
				}
				else if (name.endsWith(".md") && (file.startsWith(ROOT.resolve("docs"))
						|| name.matches("(README|CONTRIBUTING|CHANGELOG)\\.md"))) {
					pages.put(file, Files.readString(file).replaceAll("(?ms)^ *```.*?^ *```", ""));
				}
				else if (SOURCE.matcher(name).matches()) {
					sources.put(file, new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
				}
			}
		}
	}

	private static void visit(Path page, Set<Path> unreached) {
		if (unreached.remove(page)) {
			linksOf(page).forEach((link) -> visit(link.file(), unreached));
		}
	}

	private static Stream<Link> linksOf(Path page) {
		return find("]\\(([^):\\s]+)\\)", pages.get(page)).map((target) -> Link.of(page, page.getParent(), target));
	}

	private static Stream<String> find(String regex, String text) {
		return Pattern.compile(regex).matcher(text).results().map((match) -> match.group(1));
	}

	private record Link(Path from, Path file, String anchor) {

		static Link of(Path from, Path base, String target) {
			String[] parts = target.split("#", 2);
			return new Link(from, parts[0].isEmpty() ? from : base.resolve(parts[0]).normalize(),
					(parts.length > 1) ? parts[1] : "");
		}

		boolean isBroken() {
			if (this.anchor.isEmpty()) {
				return !Files.exists(this.file);
			}
			return find("(?m)^#+ (.+)", pages.getOrDefault(this.file, ""))
				.map((heading) -> heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
				.noneMatch(this.anchor::equals);
		}

	}

}
