package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.RecordComponentVisitor;

/**
 * Writes the signatures of the API of a compiled checkout into a jar. It is run by
 * {@code build/api-baseline.sh}.
 */
final class BaselineMain {

	private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;

	/**
	 * Fixed, so that the same classes give the same jar.
	 */
	private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

	private final ApiPage page = ApiPage.read();

	private final Map<String, ClassReader> classes = new TreeMap<>();

	private BaselineMain(Path checkout) throws IOException {
		try (Stream<Path> files = Files.walk(checkout)) {
			for (Path file : files.filter((path) -> path.toString().matches(".*/target/classes/.*\\.class")).toList()) {
				ClassReader type = new ClassReader(Files.readAllBytes(file));
				this.classes.put(type.getClassName(), type);
			}
		}
	}

	public static void main(String[] args) throws IOException {
		new BaselineMain(Path.of(args[0])).write(Path.of(args[1]));
	}

	private void write(Path jar) throws IOException {
		try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
			for (ClassReader type : this.classes.values()) {
				if (!isInternal(type.getClassName())) {
					ClassWriter writer = new ClassWriter(0);
					type.accept(new Signatures(writer), ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
					ZipEntry entry = new ZipEntry(type.getClassName() + ".class");
					entry.setTimeLocal(TIME);
					out.putNextEntry(entry);
					out.write(writer.toByteArray());
				}
			}
		}
	}

	/**
	 * Whether a type is ours, but not API.
	 */
	private boolean isInternal(String name) {
		ClassReader type = this.classes.get(name);
		return type != null && ((type.getAccess() & VISIBLE) == 0 || !this.page.hasType(name.replace('/', '.')));
	}

	private String visibleSuperclass(String name) {
		return isInternal(name) ? visibleSuperclass(this.classes.get(name).getSuperName()) : name;
	}

	private Stream<String> visibleInterfaces(String[] names) {
		return Arrays.stream(names)
			.flatMap((name) -> isInternal(name) ? visibleInterfaces(this.classes.get(name).getInterfaces())
					: Stream.of(name));
	}

	/**
	 * Leaves out the members and supertypes that are not API.
	 */
	private final class Signatures extends ClassVisitor {

		private String type;

		Signatures(ClassWriter writer) {
			super(Opcodes.ASM9, writer);
		}

		@Override
		public void visit(int version, int access, String name, String signature, String superclass,
				String[] interfaces) {
			this.type = name.replace('/', '.');
			super.visit(version, access, name, signature, visibleSuperclass(superclass),
					visibleInterfaces(interfaces).distinct().toArray(String[]::new));
		}

		@Override
		public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
			return isApi(access, name) ? super.visitField(access, name, descriptor, signature, value) : null;
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
				String[] exceptions) {
			return isApi(access, name) ? super.visitMethod(access, name, descriptor, signature, exceptions) : null;
		}

		@Override
		public RecordComponentVisitor visitRecordComponent(String name, String descriptor, String signature) {
			return null;
		}

		private boolean isApi(int access, String member) {
			return (access & VISIBLE) != 0 && BaselineMain.this.page.hasMember(this.type, member);
		}

	}

}
