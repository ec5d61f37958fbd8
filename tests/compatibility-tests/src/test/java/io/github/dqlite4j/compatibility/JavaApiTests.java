package io.github.dqlite4j.compatibility;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.cmp.JarArchiveComparatorOptions.ClassPathMode;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiParameter;
import javassist.CtClass;
import javassist.CtConstructor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the Java API with that of the last release, for binary and source
 * compatibility.
 */
class JavaApiTests {

	@TempDir
	Path directory;

	@ParameterizedTest
	@MethodSource("releases")
	void programsOfTheReleaseCompileAndLink(String release) throws IOException {
		String intended = "api-" + release + "-breaks.txt";
		assertThat(breaksSince(release))
			.as("Breaks since %s. Undo them, or add them to %s and to CHANGELOG.md.", release, intended)
			.containsExactlyInAnyOrderElementsOf(
					Files.exists(Released.DIRECTORY.resolve(intended)) ? Released.lines(intended) : List.of());
	}

	static Stream<String> releases() {
		return Stream.of(Released.DIRECTORY.toFile().list())
			.filter((name) -> name.matches("api-.*\\.jar"))
			.map((name) -> name.replaceAll("^api-|\\.jar$", ""))
			.sorted();
	}

	private Set<String> breaksSince(String release) throws IOException {
		File baseline = Released.DIRECTORY.resolve("api-" + release + ".jar").toFile();
		List<String> classPath = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
		JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
		options.setClassPathMode(ClassPathMode.TWO_SEPARATE_CLASSPATHS);
		options.setOldClassPath(Stream.concat(Stream.of(baseline.getPath()), classPath.stream()).toList());
		options.setNewClassPath(classPath);
		Set<String> breaks = new TreeSet<>();
		for (JApiClass type : new JarArchiveComparator(options).compare(new JApiCmpArchive(baseline, release),
				new JApiCmpArchive(currentClassesOf(baseline), "current"))) {
			addBreaks(breaks, type);
		}
		return breaks;
	}

	/**
	 * A jar with today's classes of the same names, because japicmp reads no directories.
	 */
	private File currentClassesOf(File baseline) throws IOException {
		Path jar = this.directory.resolve("current.jar");
		try (ZipFile old = new ZipFile(baseline);
				ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
			assertThat(old.size()).as("classes in %s", baseline).isPositive();
			for (String name : old.stream().map(ZipEntry::getName).toList()) {
				try (InputStream current = getClass().getClassLoader().getResourceAsStream(name)) {
					if (current != null) {
						out.putNextEntry(new ZipEntry(name));
						current.transferTo(out);
					}
				}
			}
		}
		return jar.toFile();
	}

	private static void addBreaks(Set<String> breaks, JApiClass type) {
		String name = type.getFullyQualifiedName();
		addBreaks(breaks, name, type);
		if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
			return;
		}
		if (!Modifier.isAbstract(type.getNewClass().orElseThrow().getModifiers())) {
			// a concrete class has all methods, but japicmp misses those of a hidden
			// superclass
			breaks.remove(name.replace(ApiPage.BASE, "") + " METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE");
		}
		if (type.getOldClass().filter(JavaApiTests::hasNoAccessibleConstructor).isPresent()) {
			// no program can have extended it, and japicmp does not look at that
			breaks.remove(name.replace(ApiPage.BASE, "") + " CLASS_NOW_NOT_EXTENDABLE");
		}
		addBreaks(breaks, name, type.getSuperclass());
		type.getInterfaces().forEach((part) -> addBreaks(breaks, name + ":" + part.getFullyQualifiedName(), part));
		type.getFields().forEach((field) -> addBreaks(breaks, name + "." + field.getName(), field));
		type.getConstructors().forEach((constructor) -> addBreaks(breaks, name + ".new", constructor));
		type.getMethods().forEach((method) -> {
			addBreaks(breaks, name + "." + method.getName(), method);
			addBreaks(breaks, name + "." + method.getName() + "()", method.getReturnType());
		});
	}

	private static boolean hasNoAccessibleConstructor(CtClass type) {
		return !type.isInterface() && Stream.of(type.getDeclaredConstructors())
			.map(CtConstructor::getModifiers)
			.noneMatch((modifiers) -> Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers));
	}

	private static void addBreaks(Set<String> breaks, String name, JApiBehavior behavior) {
		List<String> types = behavior.getParameters().stream().map(JApiParameter::getType).toList();
		String signature = name + "(" + String.join(",", types) + ")";
		addBreaks(breaks, signature, (JApiCompatibility) behavior);
		behavior.getParameters().forEach((parameter) -> addBreaks(breaks, signature, parameter));
	}

	private static void addBreaks(Set<String> breaks, String name, JApiCompatibility element) {
		element.getCompatibilityChanges()
			.stream()
			.filter((change) -> !change.isBinaryCompatible() || !change.isSourceCompatible())
			.forEach((change) -> breaks.add(name.replace(ApiPage.BASE, "") + " " + change.getType()));
	}

}
