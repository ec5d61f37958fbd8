package io.github.dqlite4j.hibernate;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.query.SelectionQuery;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class LikeTests {

	private static final List<String> WORDS = List.of("abc", "ABC", "a%c", "a_c", "a*c", "a?c", "a[c", "a]c", "a\\c",
			"äbc", "a\nc", "");

	private static final String BY_CODE_POINTS = " order by collate(text as ucs_basic)";

	@Test
	void isCaseSensitive(TestDatabase database) {
		assertThat(like(database, "text like 'a%'")).containsExactly("a\nc", "a%c", "a*c", "a?c", "a[c", "a\\c", "a]c",
				"a_c", "abc");
		assertThat(like(database, "text like 'ab_'")).containsExactly("abc");
		assertThat(like(database, "text not like '%c'")).containsExactly("", "ABC");
	}

	@Test
	void parametersMatchLikeLiterals(TestDatabase database) {
		for (String pattern : List.of("a%", "%B%", "a_c", "a*c", "a?c", "a[c", "a]c", "_bc", "%", "", "a\\c", "[a]%")) {
			assertThat(like(database, "text like :p", pattern)).as(pattern)
				.isEqualTo(like(database, "text like '" + pattern + "'"));
		}
		assertThat(like(database, "text like :p", "a_c")).hasSize(9).doesNotContain("ABC");
		assertThat(like(database, "text like :p", "a?c")).containsExactly("a?c");
	}

	@Test
	void supportsEscapeCharacters(TestDatabase database) {
		assertThat(like(database, "text like 'a\\%c' escape '\\'")).containsExactly("a%c");
		assertThat(like(database, "text like :p escape '\\'", "a\\%c")).containsExactly("a%c");
		assertThat(like(database, "text like :p escape '\\'", "a\\_c")).containsExactly("a_c");
		assertThat(like(database, "text like :p escape '\\'", "a\\\\c")).containsExactly("a\\c");
		assertThat(like(database, "text like :p escape '\\'", "%\\%%")).containsExactly("a%c");
		assertThat(like(database, "text like :p escape '*'", "a**c")).containsExactly("a*c");
		assertThat(like(database, "text like :p escape '!'", "a*c")).containsExactly("a*c");
		assertThat(like(database, "text like 'a%c' escape '!'")).hasSize(9);
	}

	/**
	 * Compares random patterns, as parameters and as literals, with the definition of
	 * LIKE.
	 */
	@Test
	void matchesRandomPatterns(TestDatabase database) {
		Random random = new Random(1);
		Set<String> words = Stream.generate(() -> text(random))
			.limit(200)
			.collect(Collectors.toCollection(TreeSet::new));
		SessionFactory factory = database.build("create", Map.of(), Word.class);
		factory.inTransaction((session) -> words.forEach((word) -> session.persist(new Word(word))));
		factory.inSession((session) -> {
			for (int i = 0; i < 50; i++) {
				// an escape character at the end has no meaning
				String pattern = text(random).replaceFirst("(?<!\\\\)((?:\\\\\\\\)*)\\\\$", "$1");
				List<String> expected = words.stream().filter((word) -> matches(word, pattern)).toList();
				String query = "select text from Word where text like %s escape '\\'" + BY_CODE_POINTS;
				assertThat(session.createSelectionQuery(query.formatted(":p"), String.class)
					.setParameter("p", pattern)
					.list()).as(pattern).isEqualTo(expected);
				assertThat(session.createSelectionQuery(query.formatted("'" + pattern + "'"), String.class).list())
					.as(pattern)
					.isEqualTo(expected);
			}
		});
	}

	private static String text(Random random) {
		return random.ints(random.nextInt(6), 0, 9)
			.mapToObj((i) -> "aB%_\\*?[]".substring(i, i + 1))
			.collect(Collectors.joining());
	}

	private static boolean matches(String text, String pattern) {
		if (pattern.isEmpty()) {
			return text.isEmpty();
		}
		char first = pattern.charAt(0);
		if (first == '%') {
			return IntStream.rangeClosed(0, text.length())
				.anyMatch((i) -> matches(text.substring(i), pattern.substring(1)));
		}
		int length = (first == '\\') ? 2 : 1;
		return !text.isEmpty() && (first == '_' || text.charAt(0) == pattern.charAt(length - 1))
				&& matches(text.substring(1), pattern.substring(length));
	}

	@Test
	void ilikeIgnoresCase(TestDatabase database) {
		assertThat(like(database, "text ilike 'AB%'")).containsExactly("ABC", "abc");
		assertThat(like(database, "text ilike :p", "ab_")).containsExactly("ABC", "abc");
		assertThat(like(database, "text not ilike '%C'")).containsExactly("");
		assertThat(like(database, "text ilike 'A\\%C' escape '\\'")).containsExactly("a%c");
		assertThat(like(database, "text ilike 'Äbc'")).containsExactly("äbc");
	}

	@Test
	void nullMatchesNothing(TestDatabase database) {
		assertThat(like(database, "text like :p", (String) null)).isEmpty();
		assertThat(like(database, "text not like :p", (String) null)).isEmpty();
	}

	private static List<String> like(TestDatabase database, String predicate, @Nullable String... parameters) {
		SessionFactory factory = database.build("create", Map.of(), Word.class);
		factory.inTransaction((session) -> WORDS.forEach((word) -> session.persist(new Word(word))));
		return factory.fromSession((session) -> {
			SelectionQuery<String> query = session
				.createSelectionQuery("select text from Word where " + predicate + BY_CODE_POINTS, String.class);
			for (String parameter : parameters) {
				query.setParameter("p", parameter, String.class);
			}
			return query.list();
		});
	}

	@Entity(name = "Word")
	static class Word {

		@Id
		String text;

		Word() {
			this("");
		}

		Word(String text) {
			this.text = text;
		}

	}

}
