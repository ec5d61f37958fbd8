package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code docs/api.md} is true, complete, and loses only the entries of
 * intended breaks.
 */
class ApiPageTests {

	private static ApiPage page;

	private static JavaClasses classes;

	@BeforeAll
	static void read() throws IOException {
		page = ApiPage.read();
		classes = new ClassFileImporter()
			.withImportOption((location) -> page
				.hasType(location.asURI().toString().replaceAll(".*/(?=io/github/)|\\.class$", "").replace('/', '.')))
			.importPackages("io.github.dqlite4j");
	}

	@Test
	void everyEntryExists() {
		List<String> types = classes.stream().filter(ApiPageTests::isVisible).map(JavaClass::getName).toList();
		assertThat(types).containsAll(page.wholeTypes()).containsAll(page.partialTypes().keySet());
		page.partialTypes()
			.forEach((type, members) -> assertThat(
					apiOf(classes.get(type)).map((member) -> member.getName().replace("<init>", "new")).distinct())
				.as("members of %s", type)
				.containsExactlyInAnyOrderElementsOf(members));
	}

	@Test
	void nothingInternalIsApi() {
		assertThat(classes).extracting(JavaClass::getName)
			.isNotEmpty()
			.noneMatch((name) -> name.contains(".internal."));
	}

	@Test
	void typesInSignaturesAreApi() {
		Set<String> missing = new TreeSet<>();
		for (JavaClass type : classes.stream().filter(ApiPageTests::isVisible).toList()) {
			if (page.isWhole(type.getName())) {
				Stream.concat(type.getAllRawSuperclasses().stream(), type.getAllRawInterfaces().stream())
					.filter((supertype) -> isVisible(supertype) && isMissing(supertype))
					.forEach((supertype) -> missing.add(supertype.getName() + " above " + type.getName()));
			}
			apiOf(type).forEach((member) -> typesOf(member).filter(ApiPageTests::isMissing)
				.forEach((used) -> missing.add(used.getName() + " in " + member.getFullName())));
		}
		assertThat(missing).as("Types that the API exposes, but docs/api.md does not list").isEmpty();
	}

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.compatibility.JavaApiTests#releases")
	void whatWasApiInAReleaseIsStillListed(String release) throws IOException {
		List<String> missing = new ArrayList<>();
		Path breaks = Released.DIRECTORY.resolve("api-" + release + "-breaks.txt");
		List<String> intended = Files.exists(breaks) ? Files.readAllLines(breaks) : List.of();
		try (JarFile jar = new JarFile(Released.DIRECTORY.resolve("api-" + release + ".jar").toFile())) {
			for (JavaClass type : new ClassFileImporter().importJar(jar)) {
				if (intended.contains(type.getName().replace(ApiPage.BASE, "") + " CLASS_REMOVED")) {
					continue;
				}
				if (!page.hasType(type.getName())) {
					missing.add(type.getName());
				}
				type.getMembers()
					.stream()
					.filter((member) -> !page.hasMember(type.getName(), member.getName()))
					.forEach((member) -> missing.add(member.getFullName()));
			}
		}
		assertThat(missing).as("API of %s that docs/api.md has lost", release).isEmpty();
	}

	private static Stream<JavaMember> apiOf(JavaClass type) {
		return type.getMembers()
			.stream()
			.filter((member) -> isVisible(member) && page.hasMember(type.getName(), member.getName()));
	}

	private static Stream<JavaClass> typesOf(JavaMember member) {
		List<JavaClass> exceptions = (member instanceof JavaCodeUnit code) ? code.getExceptionTypes() : List.of();
		return Stream.concat(member.getAllInvolvedRawTypes().stream(), exceptions.stream());
	}

	private static boolean isMissing(JavaClass type) {
		return type.getName().startsWith(ApiPage.BASE) && !page.hasType(type.getName());
	}

	private static boolean isVisible(HasModifiers element) {
		return element.getModifiers().contains(JavaModifier.PUBLIC)
				|| element.getModifiers().contains(JavaModifier.PROTECTED);
	}

}
