package io.github.dqlite4j.spring.internal.events;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.util.ReflectionUtils;

/**
 * Compares an event with what its JSON gives back. {@code equals} would not do: it takes
 * two arrays for different, and two entities for the same if only their IDs are.
 */
final class DeepEquality {

	/**
	 * Ends the comparison of objects that refer to each other.
	 */
	private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());

	/**
	 * Return the first field in which two objects of one class differ, or {@code null}.
	 */
	@Nullable Field firstDifference(Object sent, Object received) {
		if (!this.open.add(sent)) {
			return null;
		}
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(sent.getClass(), fields::add, DeepEquality::isData);
		Optional<Field> different = fields.stream()
			.filter((field) -> !same(ReflectionUtils.getField(field, sent), ReflectionUtils.getField(field, received)))
			.findFirst();
		this.open.remove(sent);
		return different.orElse(null);
	}

	private static boolean isData(Field field) {
		return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
				&& !field.isAnnotationPresent(JsonIgnore.class) && field.trySetAccessible();
	}

	private boolean same(@Nullable Object sent, @Nullable Object received) {
		if (sent == null || received == null || sent == received) {
			return sent == received;
		}
		if (sent instanceof Object[] a && received instanceof Object[] b) {
			return sameElements(Arrays.asList(a), Arrays.asList(b));
		}
		if (sent instanceof Collection<?> a && received instanceof Collection<?> b) {
			return sameElements(a, b) || b instanceof Set && b.equals(a);
		}
		if (sent instanceof Map<?, ?> a && received instanceof Map<?, ?> b) {
			return b.keySet().equals(a.keySet()) && a.keySet().stream().allMatch((key) -> same(a.get(key), b.get(key)));
		}
		if (sent instanceof Optional<?> a && received instanceof Optional<?> b) {
			return same(a.orElse(null), b.orElse(null));
		}
		Class<?> type = sent.getClass();
		if (sent instanceof Enum || sent instanceof JsonNode || type.getPackageName().startsWith("java.")) {
			return Objects.deepEquals(sent, received);
		}
		return type == received.getClass() && firstDifference(sent, received) == null;
	}

	private boolean sameElements(Collection<?> sent, Collection<?> received) {
		Iterator<?> others = received.iterator();
		return sent.size() == received.size() && sent.stream().allMatch((element) -> same(element, others.next()));
	}

}
