package io.github.dqlite4j.architecture;

import java.nio.file.Files;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the structure of all modules, which are all on this module's class path.
 */
@Tag("slow")
@Tag("boot-4.0")
class ArchitectureTests {

	private static final String BASE = "io.github.dqlite4j.";

	private static final String SPRING_LIBRARY = BASE + "spring.internal..";

	private static final String AUTO_CONFIGURE = BASE + "spring.boot.autoconfigure..";

	/**
	 * The engine calls these, so that a function is written only once for it and the
	 * driver.
	 */
	private static final String JAVA_FUNCTIONS = ".*\\.jdbc\\.internal\\.values\\.JavaFunction(s|\\$Failure)?";

	private static final JavaClasses production = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.github.dqlite4j");

	/**
	 * Each layer and the packages that it may use.
	 */
	@ParameterizedTest
	@CsvSource({ "protocol, ''", "client, protocol internal", "jdbc, protocol internal client", "node, protocol client",
			"development, protocol client.internal node jdbc", "hibernate, protocol client jdbc",
			"flyway, protocol client jdbc", "liquibase, protocol client jdbc", "versions, protocol client jdbc",
			"r2dbc, protocol client jdbc", "s3, node.archive",
			"spring.internal, protocol client jdbc node versions r2dbc" })
	void layersOnlyUseLowerLayers(String layer, String below) {
		String[] allowed = Stream.of((layer + " " + below).split(" "))
			.map((name) -> BASE + name + "..")
			.toArray(String[]::new);
		check(noClasses().that()
			.resideInAPackage(BASE + layer + "..")
			.should()
			.dependOnClassesThat(resideInAPackage("io.github.dqlite4j..").and(resideOutsideOfPackages(allowed))
				.and(not(nameMatching(layer.equals("node") ? JAVA_FUNCTIONS : "")))));
	}

	@Test
	void layersCoverAllPackages() {
		Set<String> packages = production.stream().map(JavaClass::getPackageName).collect(Collectors.toSet());
		assertThat(packages).contains(BASE + "protocol", BASE + "client", BASE + "jdbc", BASE + "node",
				BASE + "development", BASE + "hibernate", BASE + "flyway", BASE + "liquibase", BASE + "versions",
				BASE + "r2dbc", BASE + "spring.internal.cache", BASE + "spring.boot.autoconfigure");
	}

	@Test
	void onlyTheTwoModulesForSpringUseIt() {
		check(noClasses().that()
			.resideOutsideOfPackages(SPRING_LIBRARY, AUTO_CONFIGURE)
			// a service that only Spring loads
			.and()
			.doNotHaveSimpleName("DqliteBindMarkersProvider")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("org.springframework.."));
	}

	/**
	 * The library gets its settings and collaborators from the auto-configuration.
	 */
	@Test
	void springLibraryHasNoAutoConfiguration() {
		check(noClasses().that()
			.resideInAPackage(SPRING_LIBRARY)
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("..autoconfigure..", "org.springframework.boot.context.properties..",
					"org.springframework.context.annotation..", "org.springframework.stereotype.."));
	}

	/**
	 * The module path refuses a package that is in two jars.
	 */
	@Test
	void eachPackageForSpringIsInItsOwnModule() {
		assertThat(production).filteredOn((type) -> type.getName().startsWith(BASE + "spring."))
			.isNotEmpty()
			.allSatisfy((type) -> assertThat(type.getSource().orElseThrow().getUri().toString())
				.contains(resideInAPackage(SPRING_LIBRARY).test(type) ? "/dqlite-spring/"
						: "/dqlite-spring-boot-autoconfigure/"));
	}

	@Test
	void onlyTheNodeCallsNativeCode() {
		check(noClasses().that()
			.resideOutsideOfPackage(BASE + "node..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("com.sun.jna.."));
	}

	/**
	 * The development node and its clients also run on macOS and Windows, which have no
	 * POSIX permissions or don't allow to replace an open file.
	 */
	@Test
	void developmentNodeRunsOnAllSystems() {
		check(noClasses().that()
			.resideOutsideOfPackage(BASE + "node..")
			.should()
			.dependOnClassesThat()
			.haveNameMatching("java\\.nio\\.file\\.attribute\\.Posix.*|sun\\.misc\\..*|com\\.sun\\.jna\\..*"));
		check(noClasses().that()
			.resideInAPackage(BASE + "development..")
			.should()
			.callMethodWhere(target(owner(type(Files.class))).and(target(nameMatching("delete.*|move")))));
	}

	@Test
	void onlyTheDriverAndHigherLayersUseJdbc() {
		check(noClasses().that()
			.resideInAnyPackage(BASE + "protocol..", BASE + "client..", BASE + "node..")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("java.sql..", "javax.sql.."));
	}

	@Test
	void protocolDoesNotUseSockets() {
		check(noClasses().that()
			.resideInAPackage(BASE + "protocol..")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("java.net..", "javax.net.."));
	}

	@Test
	void packagesHaveNoCycles() {
		check(slices().matching(BASE + "(**)").should().beFreeOfCycles());
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(production.stream().map(JavaClass::getPackage).distinct()).isNotEmpty()
			.allMatch((javaPackage) -> javaPackage.isAnnotatedWith(NullMarked.class));
	}

	@Test
	void autoConfigurationsAreFinalAndHaveNoPublicMembers() {
		check(classes().that()
			.areAnnotatedWith(AutoConfiguration.class)
			.should()
			.bePublic()
			.andShould()
			.haveModifier(JavaModifier.FINAL));
		check(methods().that()
			.areDeclaredInClassesThat()
			.areAnnotatedWith(AutoConfiguration.class)
			.should()
			.notBePublic());
	}

	@Test
	void autoConfigurationsAreRegistered() {
		Set<String> found = production.stream()
			.filter((type) -> type.isAnnotatedWith(AutoConfiguration.class))
			.map(JavaClass::getName)
			.collect(Collectors.toSet());
		assertThat(ImportCandidates.load(AutoConfiguration.class, getClass().getClassLoader()))
			.filteredOn((name) -> name.startsWith(BASE))
			.containsExactlyInAnyOrderElementsOf(found);
	}

	@Test
	void classConditionsAreNotOnMethods() {
		check(methods().that().areAnnotatedWith(Bean.class).should().notBeAnnotatedWith(ConditionalOnClass.class));
	}

	private static void check(ArchRule rule) {
		rule.check(production);
	}

}
