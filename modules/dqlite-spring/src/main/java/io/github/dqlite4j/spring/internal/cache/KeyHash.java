package io.github.dqlite4j.spring.internal.cache;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A hash that equal keys share on every JVM. {@code hashCode()} is none: that of an enum
 * differs between JVMs, and so does that of every key that contains one.
 * <p>
 * A part of a key counts only if we know what its {@code equals} compares. All other
 * parts have the same hash, so evicting {@code (7, anEntity)} evicts every
 * {@code (7, …)}.
 */
final class KeyHash {

	private static final int MAX_DEPTH = 8;

	/** Classes whose equal values have the same text. */
	private static final Set<Class<?>> VALUES = Set.of(String.class, Boolean.class, Character.class, Byte.class,
			Short.class, Integer.class, Long.class, BigInteger.class, BigDecimal.class, UUID.class, Instant.class,
			LocalDate.class, LocalDateTime.class, OffsetDateTime.class, Locale.class);

	private static final ClassValue<List<Field>> COMPARED_FIELDS = new ClassValue<>() {
		@Override
		protected List<Field> computeValue(Class<?> type) {
			if (!SimpleKey.class.isAssignableFrom(type) && !(type.isRecord() && hasGeneratedEquals(type))) {
				return List.of();
			}
			return Stream.of((type.isRecord() ? type : SimpleKey.class).getDeclaredFields())
				.filter((field) -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
				.filter(Field::trySetAccessible)
				.sorted(Comparator.comparing(Field::getName))
				.toList();
		}
	};

	private KeyHash() {
	}

	static int of(String cache, @Nullable Object key) {
		return mix(cache.hashCode(), hash(key, 0));
	}

	private static int hash(@Nullable Object key, int depth) {
		if (key == null || depth > MAX_DEPTH) {
			return 0;
		}
		if (VALUES.contains(key.getClass())) {
			return key.toString().hashCode();
		}
		if (key instanceof Enum<?> constant) {
			return constant.name().hashCode();
		}
		int hash = 1;
		for (Object part : parts(key)) {
			hash = mix(hash, hash(part, depth + 1));
		}
		return hash;
	}

	private static List<?> parts(Object key) {
		if (key instanceof List<?> list) {
			return list;
		}
		if (key.getClass().isArray()) {
			return Arrays.asList(ObjectUtils.toObjectArray(key));
		}
		return COMPARED_FIELDS.get(key.getClass())
			.stream()
			.map((field) -> ReflectionUtils.getField(field, key))
			.toList();
	}

	private static int mix(int hash, int part) {
		return (int) (((((long) hash << 32) + hash + part) * 0x9E3779B97F4A7C15L) >>> 32);
	}

	/**
	 * A record may have its own {@code equals}, which ignores case for example. Only the
	 * class file tells: the compiler's method calls {@code ObjectMethods}.
	 */
	private static boolean hasGeneratedEquals(Class<?> type) {
		AtomicBoolean generated = new AtomicBoolean();
		MethodVisitor calls = new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
			@Override
			public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
				if (name.equals("equals") && bootstrap.getOwner().equals("java/lang/runtime/ObjectMethods")) {
					generated.set(true);
				}
			}
		};
		try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			new ClassReader(file).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
				@Override
				public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
						String[] exceptions) {
					return calls;
				}
			}, ClassReader.SKIP_DEBUG);
			return generated.get();
		}
		catch (IOException | IllegalArgumentException ex) {
			return false;
		}
	}

}
