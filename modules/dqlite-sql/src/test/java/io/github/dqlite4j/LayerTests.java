package io.github.dqlite4j;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the packages of the compiler and their dependencies.
 */
@AnalyzeClasses(packages = { "io.github.dqlite4j.jdbc", "io.github.dqlite4j.internal" },
		importOptions = ImportOption.DoNotIncludeTests.class)
class LayerTests {

	private static final String BASE = "io.github.dqlite4j.";

	private static final String INTERNAL = BASE + "jdbc.internal";

	/**
	 * The packages inside the definitions, from the lowest to the highest.
	 */
	private static final List<String> DEFINITIONS = List.of("steps", "clauses", "model", "changes", "schemas",
			"sequences", "indexes", "types", "constraints", "pgcatalog", "rebuild", "create", "alter", "commands",
			"routines", "drop");

	/**
	 * The packages inside the translation, from the lowest to the highest.
	 */
	private static final List<String> RULES = List.of("backend", "model", "dialect", "rewrites", "access", "numbers",
			"verbatim", "time", "text", "casts", "arithmetic", "arrays", "json", "spellings", "comparisons", "indexes",
			"checks", "calls", "queries", "stored", "writes", "statements", "ddl");

	/**
	 * All packages, from the lowest to the highest.
	 */
	private static final List<String> LAYERS = Stream
		.of(Stream.of(BASE + "internal.errors", INTERNAL, INTERNAL + ".text", BASE + "internal.catalog",
				BASE + "jdbc.type", BASE + "jdbc.sql"),
				Stream.of("values", "syntax", "schema", "script", "functions").map((name) -> INTERNAL + "." + name),
				DEFINITIONS.stream().map((name) -> INTERNAL + ".definitions." + name),
				Stream.of(INTERNAL + ".definitions", INTERNAL + ".analysis"),
				RULES.stream().map((name) -> INTERNAL + ".translation." + name), Stream.of(INTERNAL + ".translation"))
		.flatMap((names) -> names)
		.toList();

	@ArchTest
	void eachPackageIsALayer(JavaClasses classes) {
		assertThat(classes.stream().map(JavaClass::getPackageName).distinct())
			.containsExactlyInAnyOrderElementsOf(LAYERS);
	}

	@ArchTest
	void eachLayerOnlyUsesLowerOnes(JavaClasses classes) {
		assertThat(classes.stream()
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.filter((use) -> layerOf(use.getTargetClass()) > layerOf(use.getOriginClass()))).isEmpty();
	}

	@ArchTest
	static final ArchRule rulesKnowNoDefinitions = noClasses().that()
		.resideInAnyPackage("..translation..", "..analysis..")
		.should()
		.dependOnClassesThat()
		.resideInAnyPackage("..definitions..", "..script..");

	@ArchTest
	static final ArchRule compilerOpensNoSockets = noClasses().should()
		.dependOnClassesThat()
		.haveNameMatching("java\\.net\\.(Server)?Socket|java\\.nio\\.channels\\..*");

	/**
	 * {@code EngineErrors} names the table in its advice to users.
	 */
	@ArchTest
	void onlyTheCatalogNamesTheSchemaTable(JavaClasses classes) throws IOException {
		Pattern schemaTable = Pattern.compile("(?im)^(?!\\s*+(\\*|//)).*sqlite_(temp_)?(schema|master)");
		Path sources = Path.of("src/main/java/io/github/dqlite4j/jdbc");
		List<String> others = new ArrayList<>();
		try (Stream<Path> files = Files.walk(sources)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (schemaTable.matcher(Files.readString(file)).find()) {
					others.add(file.getFileName().toString());
				}
			}
		}
		assertThat(others).as("queries of sqlite_schema belong in internal.catalog")
			.containsExactly("EngineErrors.java");
	}

	private static int layerOf(JavaClass type) {
		return LAYERS.indexOf(type.getPackageName());
	}

}
