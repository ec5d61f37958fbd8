package io.github.dqlite4j.hibernate;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.testing.RestoresTimeZone;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import org.assertj.core.api.SoftAssertions;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * HQL gives the answers of PostgreSQL that {@code answers.txt} lists.
 */
@ExtendWith(DqliteExtension.class)
@RestoresTimeZone
class AnswerTests {

	private static final Pattern PARAMETER = Pattern.compile("\\{([^}]*)}");

	private static final List<String> ZONES = List.of("UTC", "Europe/Berlin");

	@Test
	void inAGeneratedTable(TestDatabase database) throws IOException {
		check(ItemTable.GENERATED.create(database), List.of("Europe/Berlin"));
	}

	@Tag("slow")
	@ParameterizedTest
	@EnumSource
	void inEveryTable(ItemTable table, TestDatabase database) throws IOException {
		check(table.create(database), ZONES);
	}

	@Test
	void hexHasSmallLetters(TestDatabase database) {
		String[] fields = { "name", "'a'", "select left(hex(md5(name)), 8) from Item" };
		assertThat(answer(ItemTable.GENERATED.create(database), fields)).isEqualTo("0cc175b9");
	}

	private static void check(SessionFactory factory, List<String> zones) throws IOException {
		List<String> lines = lines();
		assertThat(lines).isNotEmpty();
		SoftAssertions softly = new SoftAssertions();
		for (String zone : zones) {
			TimeZone.setDefault(TimeZone.getTimeZone(zone));
			for (String line : lines) {
				String[] fields = line.split(" ; ");
				String[] answers = fields[3].split(" ~ ");
				softly.assertThat(answer(factory, fields))
					.as("%s in %s", fields[2], zone)
					.isEqualTo(answers[Math.min(ZONES.indexOf(zone), answers.length - 1)]);
			}
		}
		softly.assertAll();
	}

	private static List<String> lines() throws IOException {
		try (InputStream in = AnswerTests.class.getResourceAsStream("/answers.txt")) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
				.filter((line) -> !line.isEmpty() && !line.startsWith("#"))
				.toList();
		}
	}

	private static String answer(SessionFactory factory, String[] fields) {
		try (EntityManager session = factory.createEntityManager()) {
			session.getTransaction().begin();
			try {
				int id = 1;
				for (String row : fields[1].split(" \\| ")) {
					bind("insert into item (id, %s) values (%d, %s)".formatted(fields[0], id++, row),
							session::createNativeQuery)
						.executeUpdate();
				}
				String answer = "";
				for (String hql : fields[2].split(" \\| ")) {
					Query query = bind(hql, session::createQuery);
					answer = hql.startsWith("select") ? text(query.getResultList())
							: String.valueOf(query.executeUpdate());
				}
				return answer;
			}
			catch (RuntimeException ex) {
				return ex.toString();
			}
			finally {
				session.getTransaction().rollback();
			}
		}
	}

	private static Query bind(String statement, Function<String, Query> create) {
		List<Object> values = new ArrayList<>();
		Query query = create.apply(PARAMETER.matcher(statement).replaceAll((match) -> {
			values.add(value(match.group(1)));
			return "?" + values.size();
		}));
		for (int i = 0; i < values.size(); i++) {
			query.setParameter(i + 1, values.get(i));
		}
		return query;
	}

	private static Object value(String text) {
		if (text.matches("\\d{4}-.*")) {
			return text.endsWith("Z") ? Instant.parse(text)
					: text.contains("T") ? LocalDateTime.parse(text) : LocalDate.parse(text);
		}
		if (text.matches("\\p{XDigit}{8}-.*")) {
			return UUID.fromString(text);
		}
		return text.matches("[\\d.]+") ? new BigDecimal(text) : text.contains(":") ? LocalTime.parse(text) : text;
	}

	private static String text(List<?> rows) {
		return rows.isEmpty() ? "nothing" : rows.stream().map(AnswerTests::row).collect(Collectors.joining(", "));
	}

	private static String row(Object row) {
		if (row instanceof Object[] values) {
			return Arrays.stream(values).map(AnswerTests::row).collect(Collectors.joining(" "));
		}
		return (row instanceof BigDecimal number) ? number.toPlainString() : String.valueOf(row);
	}

}
