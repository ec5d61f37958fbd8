package io.github.dqlite4j;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the packages of the driver and their dependencies.
 */
@AnalyzeClasses(packages = "io.github.dqlite4j",
		importOptions = { ImportOption.DoNotIncludeTests.class, ArchitectureTests.DoNotIncludeTestSupport.class })
class ArchitectureTests {

	private static final String BASE = "io.github.dqlite4j";

	/**
	 * The packages that all others may use.
	 */
	private static final String SHARED = "internal.catalog internal.errors jdbc.internal";

	/**
	 * The packages of {@code dqlite-sql}, which checks them itself.
	 */
	private static final Pattern COMPILER = Pattern
		.compile(BASE + "\\.(internal\\.(catalog|errors)|jdbc\\.(sql|internal"
				+ "(\\.(text|values|syntax|schema|functions|analysis|translation|script|definitions).*)?))");

	/**
	 * The packages and those that each may use.
	 */
	private static final Map<String, String> ARROWS = Map.ofEntries(Map.entry("protocol", ""),
			Map.entry("client.tls", "client.internal"), Map.entry("client.tls.internal", "client.tls"),
			Map.entry("client.net", "protocol client.tls client.tls.internal client.internal"),
			Map.entry("client.leader.internal", "protocol client.net client.internal"),
			Map.entry("client.leader", "client.leader.internal protocol client.tls client.net client.internal"),
			Map.entry("client", "client.leader.internal protocol client.tls client.net client.leader client.internal"),
			Map.entry("client.internal", "protocol"),
			Map.entry("client.backup", "protocol client.net client client.internal client.backup.internal"),
			Map.entry("client.backup.internal", "protocol client.internal"),
			Map.entry("jdbc.internal.backup", "jdbc.internal.text"),
			Map.entry("jdbc.internal.sqlite",
					"client.internal jdbc.internal.backup jdbc.internal.functions jdbc.internal.syntax jdbc.internal.text "
							+ "jdbc.internal.values jdbc.type"),
			Map.entry("jdbc.type", "protocol client.tls client.net client.leader jdbc.internal.text"),
			Map.entry("jdbc.metadata",
					"jdbc.internal.syntax jdbc.internal.schema protocol jdbc.internal.hook jdbc.sql "
							+ "jdbc.internal.text"),
			Map.entry("jdbc.internal.hook",
					"jdbc.internal.session jdbc.internal.schema client jdbc.type jdbc.sql jdbc.internal.text"),
			Map.entry("jdbc.internal.replay",
					"client client.internal client.net jdbc.internal.syntax jdbc.internal.text jdbc.sql jdbc.type "
							+ "protocol"),
			Map.entry("jdbc.internal.replay.failover",
					"client client.internal client.net jdbc.internal.replay jdbc.internal.syntax jdbc.internal.text "
							+ "jdbc.sql protocol"),
			Map.entry("jdbc.internal.replay.suspension",
					"client client.net jdbc.internal.replay jdbc.internal.text jdbc.sql protocol"),
			Map.entry("jdbc.internal.session",
					"client client.internal client.net jdbc.internal.replay jdbc.sql jdbc.type protocol"),
			Map.entry("jdbc.internal.transaction",
					"client client.internal client.net jdbc.internal.replay jdbc.internal.replay.failover "
							+ "jdbc.internal.replay.suspension jdbc.internal.session jdbc.internal.text jdbc.sql jdbc.type "
							+ "jdbc.internal.values protocol"),
			Map.entry("jdbc.internal.deletes", "jdbc.internal.syntax jdbc.internal.text jdbc.sql"),
			Map.entry("jdbc.internal.execution",
					"client client.internal client.net jdbc.internal.deletes jdbc.internal.replay jdbc.internal.replay.failover jdbc.internal.session "
							+ "jdbc.internal.schema jdbc.internal.transaction jdbc.internal.translation jdbc.sql jdbc.type protocol"),
			Map.entry("jdbc.internal.identity",
					"client client.net jdbc.internal.execution jdbc.internal.replay jdbc.internal.schema "
							+ "jdbc.internal.syntax jdbc.internal.text jdbc.internal.transaction jdbc.sql jdbc.type protocol"),
			Map.entry("jdbc.internal.sequences",
					"client client.net jdbc.internal.definitions jdbc.internal.execution jdbc.internal.identity "
							+ "jdbc.internal.schema jdbc.internal.session jdbc.internal.syntax jdbc.internal.text "
							+ "jdbc.internal.transaction jdbc.internal.translation jdbc.sql jdbc.type protocol"),
			Map.entry("jdbc.internal.dispatch",
					"client client.internal client.net jdbc.internal.definitions jdbc.internal.execution "
							+ "jdbc.internal.functions jdbc.internal.hook jdbc.internal.replay jdbc.internal.schema "
							+ "jdbc.internal.sequences jdbc.internal.session jdbc.internal.syntax jdbc.internal.text "
							+ "jdbc.internal.transaction jdbc.internal.translation jdbc.internal.values jdbc.metadata jdbc.sql"
							+ " jdbc.type protocol"),
			Map.entry("jdbc",
					"client client.internal client.net client.tls jdbc.internal.dispatch jdbc.internal.execution "
							+ "jdbc.internal.functions jdbc.internal.hook jdbc.internal.schema jdbc.internal.session "
							+ "jdbc.internal.syntax jdbc.internal.text jdbc.internal.transaction jdbc.internal.translation "
							+ "jdbc.metadata jdbc.sql jdbc.type protocol"));

	@ArchTest
	void packagesOnlyUseAllowedPackages(JavaClasses classes) {
		ARROWS.forEach((name, below) -> {
			String[] allowed = Stream.of((name + " " + SHARED + " " + below).split(" "))
				.map((each) -> BASE + "." + each + (each.matches(".*(translation|definitions)") ? ".." : ""))
				.toArray(String[]::new);
			noClasses().that()
				.resideInAPackage(BASE + "." + name)
				.should()
				.dependOnClassesThat(resideInAPackage(BASE + "..").and(resideOutsideOfPackages(allowed)))
				.check(classes);
		});
	}

	@ArchTest
	void onlyTheCatalogNamesTheSchemaTable(JavaClasses classes) throws IOException {
		Pattern schemaTable = Pattern.compile("(?im)^(?!\\s*+(\\*|//)).*sqlite_(temp_)?(schema|master)");
		Path sources = Path.of("src/main/java/io/github/dqlite4j");
		List<String> others = new ArrayList<>();
		try (Stream<Path> files = Files.walk(sources)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (schemaTable.matcher(Files.readString(file)).find()) {
					others.add(file.getFileName().toString());
				}
			}
		}
		assertThat(others).as("queries of sqlite_schema belong in internal.catalog").isEmpty();
	}

	@ArchTest
	void packagesAreKnown(JavaClasses classes) {
		assertThat(
				classes.stream().map(JavaClass::getPackageName).filter(COMPILER.asMatchPredicate().negate()).distinct())
			.containsExactlyInAnyOrderElementsOf(ARROWS.keySet().stream().map((name) -> BASE + "." + name).toList());
	}

	@ArchTest
	static final ArchRule packagesHaveNoCycles = slices().matching(BASE + ".(**)")
		.that(describe("are not of the compiler",
				(slice) -> !COMPILER.matcher(BASE + "." + slice.getNamePart(1)).matches()))
		.should()
		.beFreeOfCycles();

	@ArchTest
	static final ArchRule protocolUsesNoSockets = noClasses().that()
		.resideInAPackage("io.github.dqlite4j.protocol..")
		.should()
		.dependOnClassesThat()
		.resideInAnyPackage("java.net..", "java.nio.channels..", "javax.net..", "java.sql..", "java.util.concurrent..");

	@ArchTest
	static final ArchRule clientDoesNotUseJdbc = noClasses().that()
		.resideInAPackage("io.github.dqlite4j.client..")
		.should()
		.dependOnClassesThat()
		.resideInAnyPackage("java.sql..", "javax.sql..");

	@ArchTest
	static final ArchRule jdbcOpensNoSockets = noClasses().that()
		.resideInAPackage("io.github.dqlite4j.jdbc..")
		.should()
		.dependOnClassesThat()
		.haveNameMatching("java\\.net\\.(Server)?Socket|java\\.nio\\.channels\\..*");

	@ArchTest
	static final ArchRule driverOnlyDependsOnTheJdkAndSlf4j = noClasses().that()
		// no other package may use that one
		.resideOutsideOfPackage(BASE + ".jdbc.internal.sqlite")
		.should()
		.dependOnClassesThat()
		.resideOutsideOfPackages("io.github.dqlite4j..", "java..", "javax..", "jdk.net..", "org.slf4j..",
				"org.jspecify..");

	/**
	 * Excludes the module with shared test classes.
	 */
	static final class DoNotIncludeTestSupport implements ImportOption {

		@Override
		public boolean includes(Location location) {
			return !location.contains("/dqlite-test-support/") && !location.contains("/dqlite-test-support-");
		}

	}

}
