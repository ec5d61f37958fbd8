package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Date;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.stream.IntStream;

import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares each function of HQL with Hibernate on PostgreSQL, also on NULLs and empty
 * groups. What deviates must be listed in {@code src/test/record/hql-functions.txt}. A
 * call that PostgreSQL refuses may have any answer.
 */
@RestoresTimeZone
@TestMethodOrder(MethodOrderer.MethodName.class)
@Tag("slow")
class HqlFunctionTests {

	private static final JsonMapper JSON = JsonMapper.builder()
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
		.build();

	private static final Path ANSWERS = Path.of("src", "test", "resources", "hql-functions.tsv");

	private static final Path DEVIATIONS = Path.of("src", "test", "record", "hql-functions.txt");

	/**
	 * The offset of this zone is negative, has minutes, and changes in summer.
	 */
	@BeforeEach
	void enterZone() {
		TimeZone.setDefault(TimeZone.getTimeZone("America/St_Johns"));
	}

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void theRecordIsThatOfPostgreSql() throws Exception {
		try (PostgreSql server = new PostgreSql();
				Database database = server.createDatabase();
				SessionFactory factory = withCards(database);
				StatelessSession session = factory.openStatelessSession()) {
			List<String> lines = new ArrayList<>();
			for (HqlCall call : HqlCall.all()) {
				lines.add(call.hql() + "\t" + ask(session, call.onPostgreSql()).format());
			}
			if (Boolean.getBoolean("oracle.record")) {
				Files.write(ANSWERS, lines);
			}
			assertThat(lines).containsExactlyElementsOf(Files.readAllLines(ANSWERS));
		}
	}

	@Test
	void thereIsAnAnswerForEachFunction() throws Exception {
		Map<String, Answer> recorded = recorded();
		try (Database database = new Database(SharedNode.createDatabase());
				SessionFactory factory = withCards(database)) {
			Set<String> functions = new TreeSet<>(factory.unwrap(SessionFactoryImplementor.class)
				.getQueryEngine()
				.getSqmFunctionRegistry()
				.getValidFunctionKeys());
			assertThat(functions).contains("format", "every", "split_part");
			// Hibernate replaces these by the columns of an audited entity
			functions.removeAll(Set.of("changesetid", "modificationtype"));
			for (HqlCall call : HqlCall.all()) {
				if (!answer(recorded, call).isRefusal()) {
					functions.remove(call.function());
				}
			}
			assertThat(functions).as("functions without a call in hql-functions.txt that PostgreSQL answers").isEmpty();
		}
	}

	@Test
	void valuesAreTheRecordedOnes() throws Exception {
		Map<String, Answer> recorded = recorded();
		List<String> lines = new ArrayList<>();
		try (Database database = new Database(SharedNode.createDatabase());
				SessionFactory factory = withCards(database);
				StatelessSession session = factory.openStatelessSession()) {
			for (HqlCall call : HqlCall.all()) {
				Answer expected = answer(recorded, call);
				String deviation = deviation(expected, ask(session, call.hql()));
				if (deviation != null) {
					lines.addAll(List.of(call.hql(), "  PostgreSQL:     " + expected.format(),
							"  here:           " + deviation));
				}
			}
		}
		if (Boolean.getBoolean("sql.record")) {
			Files.write(DEVIATIONS, lines);
		}
		assertThat(lines).containsExactlyElementsOf(Files.readAllLines(DEVIATIONS));
	}

	private static Map<String, Answer> recorded() throws IOException {
		Map<String, Answer> answers = new HashMap<>();
		for (String line : Files.readAllLines(ANSWERS)) {
			String[] cells = line.split("\t");
			answers.put(cells[0], Answer.parse(cells[1]));
		}
		return answers;
	}

	private static Answer answer(Map<String, Answer> recorded, HqlCall call) {
		Answer answer = recorded.get(call.hql());
		if (answer == null) {
			throw new AssertionError("Record the answer to " + call.hql() + " with -Poracle -Doracle.record");
		}
		return answer;
	}

	private static SessionFactory withCards(Database database) {
		SessionFactory factory = database.configuration()
			.addAnnotatedClass(Card.class)
			.setProperty("hibernate.hbm2ddl.auto", "create-only")
			.setProperty("hibernate.connection.autocommit", true)
			.setProperty("hibernate.query.hql.json_functions_enabled", true)
			.buildSessionFactory();
		factory.inStatelessTransaction((session) -> {
			Card.rows().forEach(session::insert);
			for (String sql : List.of("create sequence counter", "create table numbered (id serial primary key)",
					"insert into numbered default values")) {
				session.createNativeMutationQuery(sql).executeUpdate();
			}
		});
		return factory;
	}

	private static Answer ask(StatelessSession session, String hql) {
		try {
			List<Object> values = session.createSelectionQuery(hql, Object.class).getResultList();
			return Answer.of(values.stream().map((value) -> List.of(cell(value))).toList(), true);
		}
		catch (RuntimeException ex) {
			return Answer.of(ex);
		}
	}

	/**
	 * Leave out the class of a time, which {@code FunctionTypeTests} checks for the
	 * functions that PostgreSQL's dialect does not know, and the blanks of JSON, which a
	 * calculated {@code json} lacks.
	 */
	private static String cell(@Nullable Object value) {
		if (value == null) {
			return "null";
		}
		Object plain = (value instanceof LocalDateTime time) ? time.atZone(ZoneId.systemDefault()).toInstant()
				: (value instanceof Date date) ? date.toLocalDate() : value;
		if (value instanceof String text && text.matches("[\\[{].*")) {
			try {
				return Answer.cell(JSON.writeValueAsString(JSON.readValue(text, Object.class)), Type.JSON);
			}
			catch (JacksonException ex) {
				return "no json " + text;
			}
		}
		return Answer.cell(plain, Type.TEXT);
	}

	private static @Nullable String deviation(Answer expected, Answer actual) {
		boolean same = expected.isRefusal()
				|| expected.rows().size() == actual.rows().size() && IntStream.range(0, actual.rows().size())
					.allMatch((i) -> isSame(expected.rows().get(i).get(0), actual.rows().get(i).get(0)));
		return same ? null : actual.format();
	}

	/**
	 * Compare without the last digits of doubles.
	 */
	private static boolean isSame(String expected, String actual) {
		if (!Answer.isNumber(expected) || !Answer.isNumber(actual)) {
			return expected.equals(actual);
		}
		if (!(expected + actual).contains(Answer.APPROXIMATE)) {
			return Answer.number(expected).compareTo(Answer.number(actual)) == 0;
		}
		double number = Answer.number(expected).doubleValue();
		return Math.abs(number - Answer.number(actual).doubleValue()) <= Math.abs(number) * 1e-13;
	}

}
