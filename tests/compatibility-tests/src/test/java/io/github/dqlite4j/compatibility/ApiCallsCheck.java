package io.github.dqlite4j.compatibility;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javassist.bytecode.ClassFile;
import javassist.bytecode.ConstPool;
import org.junit.jupiter.api.Test;

import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that a test calls each method and constructor of {@code docs/api.md}. It reads
 * the compiled tests of all modules, so it runs after the build, as
 * {@code .ci/run api-calls}.
 */
class ApiCallsCheck {

	private final Set<Call> calls = new HashSet<>();

	@Test
	void eachMethodIsCalledByATest() throws IOException {
		for (Path module : NewFilesTests.modules()) {
			if (Files.exists(module.resolve("src/test/java"))) {
				readCalls(module.resolve("target/test-classes"));
			}
		}
		ApiPage page = ApiPage.read();
		Stream<String> withMembers = page.partialTypes()
			.keySet()
			.stream()
			.filter((type) -> !page.partialTypes().get(type).isEmpty());
		List<Executable> methods = Stream.concat(page.wholeTypes().stream(), withMembers)
			.flatMap((type) -> methodsOf(ClassUtils.resolveClassName(type, null)))
			.filter((method) -> page.hasMember(method.getDeclaringClass().getName(), nameOf(method)))
			.toList();
		assertThat(methods).isNotEmpty();
		assertThat(methods.stream()
			.filter((method) -> !isGenerated(method) && !isCallback(method) && !isCalled(method))
			.map(Executable::toString)
			.sorted())
			.as("Of the %d methods of docs/api.md, those that no test calls. Add tests to the package compatibility.api.",
					methods.size())
			.isEmpty();
	}

	private void readCalls(Path directory) throws IOException {
		assertThat(directory).as("Compiled tests. First run mvn package -DskipTests.").isDirectory();
		try (Stream<Path> files = Files.walk(directory)) {
			for (Path file : files.filter((each) -> each.toString().endsWith(".class")).toList()) {
				readCalls(new ClassFile(new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file))))
					.getConstPool());
			}
		}
	}

	private void readCalls(ConstPool constants) {
		for (int index = 1; index < constants.getSize(); index++) {
			int tag = constants.getTag(index);
			if (tag == ConstPool.CONST_Methodref || tag == ConstPool.CONST_InterfaceMethodref) {
				int member = constants.getMemberNameAndType(index);
				this.calls.add(new Call(constants.getClassInfo(constants.getMemberClass(index)),
						constants.getUtf8Info(constants.getNameAndTypeName(member)),
						constants.getUtf8Info(constants.getNameAndTypeDescriptor(member))));
			}
		}
	}

	private static Stream<Executable> methodsOf(Class<?> type) {
		Stream<Executable> own = Stream
			.<Executable>concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
			.filter((method) -> isVisible(method.getModifiers()) && !method.isSynthetic());
		return Stream.concat(own,
				Stream.of(type.getDeclaredClasses())
					.filter((nested) -> isVisible(nested.getModifiers()))
					.flatMap(ApiCallsCheck::methodsOf));
	}

	private static boolean isVisible(int modifiers) {
		return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
	}

	/**
	 * Whether the compiler has written the method.
	 */
	private static boolean isGenerated(Executable method) {
		Class<?> type = method.getDeclaringClass();
		return type.isEnum() && nameOf(method).matches("values|valueOf") || type.isRecord()
				&& nameOf(method).matches("equals|hashCode|toString") && Modifier.isFinal(method.getModifiers());
	}

	/**
	 * Whether the method is there for the JVM, Spring or this library to call, so that
	 * its test has no call in its code. For example, {@code PropertiesApiTests} lets
	 * Spring set and get each property.
	 */
	private static boolean isCallback(Executable method) {
		Class<?> type = method.getDeclaringClass();
		return nameOf(method).matches("main|self") || type.isAnnotation()
				|| type.isAnnotationPresent(FunctionalInterface.class) && Modifier.isAbstract(method.getModifiers())
				|| type.getSimpleName().endsWith("Properties") && nameOf(method).matches("<init>|(get|set|is)[A-Z].*");
	}

	private boolean isCalled(Executable method) {
		String name = nameOf(method);
		String descriptor = (method instanceof Method plain) ? Type.getMethodDescriptor(plain)
				: Type.getConstructorDescriptor((Constructor<?>) method);
		return this.calls.stream()
			.anyMatch((call) -> call.name().equals(name) && call.descriptor().equals(descriptor)
					&& reaches(call.owner(), method));
	}

	/**
	 * Whether a call on a type is one of this method, which the type declares or
	 * inherits. A call of an implementation counts for the abstract method. The reverse
	 * does not hold: {@code DataSource.getConnection()} could be that of any pool.
	 */
	private static boolean reaches(String owner, Executable method) {
		if (method instanceof Constructor || !ClassUtils.isPresent(owner, null)) {
			return owner.equals(method.getDeclaringClass().getName());
		}
		Class<?> type = ClassUtils.resolveClassName(owner, null);
		return method.getDeclaringClass().isAssignableFrom(type) && (Modifier.isAbstract(method.getModifiers())
				|| method.equals(ReflectionUtils.findMethod(type, method.getName(), method.getParameterTypes())));
	}

	private static String nameOf(Executable method) {
		return (method instanceof Constructor) ? "<init>" : method.getName();
	}

	private record Call(String owner, String name, String descriptor) {
	}

}
