package io.github.dqlite4j.node;

import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/**
 * Tests for the dependencies between packages.
 */
class ArchitectureTests {

	private static final String NODE = "io.github.dqlite4j.node";

	/**
	 * An exception that has moved down extends its former class, which programs catch.
	 */
	private static final DescribedPredicate<JavaClass> FORMER_NAME = describe("the former NodeStartException",
			(type) -> type.getName().equals(NODE + ".NodeStartException"));

	private static final JavaClasses production = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages(NODE);

	/**
	 * Each package with those that it may use.
	 */
	@ParameterizedTest
	@CsvSource({ "failure, ''", "raft, raft.internal", "archive, archive.internal",
			"internal.log, raft raft.internal directory",
			"internal.archive, archive archive.internal internal.log raft directory transport",
			"internal.salvage, internal.log transport", "internal.libraries, failure",
			"engine, failure internal.libraries", "tls, engine", "internal.disk, ''",
			"directory, engine failure internal.disk", "transport, tls engine failure",
			"internal.cluster, transport directory failure internal.disk",
			"membership, transport directory raft failure internal.cluster" })
	void packagesOnlyUseLowerPackages(String name, String below) {
		String[] allowed = Stream.of((name + " " + below).split(" "))
			.map((each) -> NODE + "." + each)
			.toArray(String[]::new);
		noClasses().that()
			.resideInAPackage(NODE + "." + name)
			.should()
			.dependOnClassesThat(
					resideInAPackage(NODE + "..").and(resideOutsideOfPackages(allowed)).and(not(FORMER_NAME)))
			.check(production);
	}

	@Test
	void supervisorUsesOnlyThePublicApi() {
		noClasses().that()
			.resideInAPackage(NODE + ".supervisor")
			.should()
			.dependOnClassesThat(resideInAPackage(NODE + "..")
				.and(resideOutsideOfPackages(NODE, NODE + ".failure", NODE + ".archive", NODE + ".supervisor",
						NODE + ".internal.memory", NODE + ".internal.libraries"))
				.and(not(describe("the owner of a store", (type) -> type.getSimpleName().equals("NodeStore")))))
			.check(production);
	}

	@Test
	void nothingUsesTheSupervisor() {
		noClasses().that()
			.resideOutsideOfPackage(NODE + ".supervisor")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(NODE + ".supervisor")
			.check(production);
	}

	@Test
	void packagesHaveNoCycles() {
		slices().matching("io.github.dqlite4j.(**)")
			.should()
			.beFreeOfCycles()
			.ignoreDependency(alwaysTrue(), FORMER_NAME)
			.check(production);
	}

}
