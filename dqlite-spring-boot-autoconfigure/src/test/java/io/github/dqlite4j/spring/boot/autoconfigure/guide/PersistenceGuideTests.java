package io.github.dqlite4j.spring.boot.autoconfigure.guide;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles and runs the examples in the pages on persistence and transactions: every
 * snippet is part of a test.
 */
@SpringBootTest
@TestPropertySource(
		properties = { "spring.flyway.locations=classpath:db/guide", "spring.jpa.hibernate.ddl-auto=validate" })
@Import(Catalogue.class)
@Tag("slow")
@Tag("boot-4.0")
class PersistenceGuideTests {

	private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

	private static final Pattern SNIPPET = Pattern.compile("```(?:java|sql)\n(.*?)```", Pattern.DOTALL);

	private static final List<String> MODULES = List.of("dqlite-spring-boot-autoconfigure", "modules/dqlite-hibernate",
			"modules/dqlite-flyway", "modules/dqlite-liquibase");

	private static final List<String> tests = new ArrayList<>();

	@Autowired
	Catalogue catalogue;

	@Autowired
	ProductRepository products;

	/**
	 * Reads only sources, because other modules delete files below {@code target} while
	 * this test runs.
	 */
	@BeforeAll
	static void readTests() throws IOException {
		for (String module : MODULES) {
			try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/test"))) {
				for (Path file : files.filter((path) -> path.toString().matches(".*\\.(java|sql)")).toList()) {
					tests.add(normalize(Files.readString(file)));
				}
			}
		}
	}

	static List<String> snippets() throws IOException {
		String pool = Files.readString(ROOT.resolve("docs/jdbc.md")).split("## A pool without the starter")[1];
		return SNIPPET
			.matcher(Files.readString(ROOT.resolve("docs/persistence.md"))
					+ Files.readString(ROOT.resolve("docs/events.md"))
					+ Files.readString(ROOT.resolve("docs/transactions.md")) + pool)
			.results()
			.map((match) -> match.group(1))
			.toList();
	}

	@ParameterizedTest
	@MethodSource("snippets")
	void everySnippetIsPartOfATest(String snippet) {
		assertThat(tests.stream().anyMatch((test) -> test.contains(normalize(snippet))))
			.as("there is a test with %s", snippet)
			.isTrue();
	}

	private static String normalize(String code) {
		return code.strip().replaceAll("\\s+", " ");
	}

	@Test
	void serviceBehavesAsDocumented() {
		this.products.deleteAll();
		this.catalogue
			.addAll(IntStream.range(0, 1200).mapToObj((i) -> new Product("product " + i, BigDecimal.TEN)).toList());
		assertThat(this.products.count()).isEqualTo(1200);
		this.catalogue.raise("product 7", new BigDecimal("0.25"));
		assertThat(this.catalogue.total()).isEqualByComparingTo("12000.25");
		assertThat(this.catalogue.names()).hasSize(1200).isSorted();
		assertThat(this.catalogue.firstNames()).containsExactly("product 0", "product 1");
	}

}
