package io.github.dqlite4j.hibernate;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaQuery;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

/**
 * The driver's functions have their types in HQL, and still allow what Hibernate allows
 * for a function that it does not know.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class FunctionTypeTests {

	@Test
	void theCallsCoverTheManual() throws IOException {
		List<String> listed = Files.readAllLines(Path.of("../../docs/functions.md"))
			.stream()
			.filter((line) -> line.startsWith("| `"))
			.flatMap((line) -> Stream.of(line.split("\\|")[1].replace("`", "").strip().split(", ")))
			.toList();
		assertThat(listed).contains("make_date");
		// an interval is only an argument
		assertThat(Stream.concat(Stream.of("age"), calls().stream().map(Call::name))).as("function-types.txt")
			.containsAll(listed);
	}

	@Test
	void eachFunctionHasItsType(TestDatabase database) throws IOException {
		List<Call> calls = calls();
		database.execute("create sequence counter");
		database.execute("create table numbered (id serial primary key)");
		create(database).inTransaction((session) -> assertSoftly((softly) -> {
			session.createNativeMutationQuery("insert into numbered default values").executeUpdate();
			for (Call call : calls) {
				String hql = "select " + call.name() + call.arguments() + " from Item";
				SqmTypedNode<?> selection = (SqmTypedNode<?>) session.getCriteriaBuilder()
					.createQuery(hql, Object.class)
					.getSelection();
				Class<?> declared = Objects.requireNonNull(selection.getExpressible())
					.getExpressibleJavaType()
					.getJavaTypeClass();
				// the variance of a sample needs two rows
				String rows = call.name().matches("stddev.*|var.*") ? ", (select 1 n union all select 2 n) twice" : "";
				Object value = session.createSelectionQuery(hql + rows, Object.class).getSingleResult();
				softly.assertThat(value).as(hql).isInstanceOf(declared);
				boolean typed = selection.getExpressible() instanceof JdbcMapping mapping
						&& mapping.getJdbcType().getJdbcTypeCode() != Types.JAVA_OBJECT;
				softly.assertThat((typed ? value.getClass() : declared).getSimpleName()).as(hql).isEqualTo(call.type());
			}
		}));
	}

	@Test
	void callsAreOperands(TestDatabase database) {
		create(database).inTransaction((session) -> {
			assertThat(holds(session, "due <= make_date(:p, 6, 30)", 2026)).isTrue();
			assertThat(holds(session, "due <= make_date(:p, 6, 30)", 2025)).isFalse();
			assertThat(holds(session, "due = to_date(:p, 'DD.MM.YYYY')", "04.03.2026")).isTrue();
			assertThat(holds(session, "due = cast(str_to_date(:p, '%d.%m.%Y') as LocalDate)", "04.03.2026")).isTrue();
			assertThat(holds(session, "created = to_timestamp(:p, 'YYYY-MM-DD HH24:MI')", "2026-03-04 10:30")).isTrue();
			assertThat(holds(session, "seen = cast(to_timestamp(:p) as Instant) + 1 minute", 1772620140)).isTrue();
			assertThat(holds(session, "initcap(name) like :p", "Red P%")).isTrue();
			assertThat(holds(session, "jsonb_exists(doc, :p) = true", "a")).isTrue();
			assertThat(select(session, "upper(to_char(due, 'YYYY'))")).isEqualTo("2026");
			assertThat(select(session, "cast(date_part('month', due) as Double) / 2")).isEqualTo(1.5);
			assertThat(select(session, "timestampadd(day, 1, to_timestamp(0))"))
				.isEqualTo(Instant.ofEpochSecond(86_400));
			assertThat(select(session, "date_trunc('minute', to_timestamp(61))")).isEqualTo(Instant.ofEpochSecond(60));
			assertThat(select(session, "new " + Line.class.getName() + "(initcap(name), make_date(2026, qty, 1))"))
				.isEqualTo(new Line("Red Pen", LocalDate.of(2026, 3, 1)));
			session.createMutationQuery("update Item set due = make_date(2027, 1, 2), seen = to_timestamp(5)")
				.executeUpdate();
			assertThat(select(session, "due")).isEqualTo(LocalDate.of(2027, 1, 2));
			assertThat(select(session, "seen")).isEqualTo(Instant.ofEpochSecond(5));
		});
	}

	@Test
	void aParameterBesideACallKeepsItsClass(TestDatabase database) {
		LocalDateTime past = LocalDateTime.of(2020, 1, 2, 3, 4);
		create(database).inSession((session) -> {
			for (Object time : List.of(past, past.toLocalDate(), past.atOffset(ZoneOffset.UTC), Instant.EPOCH,
					Timestamp.valueOf(past), Date.from(Instant.EPOCH))) {
				assertThat(holds(session, ":p < now()", time)).isTrue();
				assertThat(holds(session, "make_date(2026, 1, 1) < :p", time)).isFalse();
			}
			assertThat(holds(session, "now() <> :p and created = :p", LocalDateTime.of(2026, 3, 4, 10, 30))).isTrue();
			assertThat(holds(session, "strpos(name, 'd') < :p", 3.5)).isTrue();
			assertThat(holds(session, "date_part('month', due) in :p", List.of(2, 3))).isTrue();
			assertThat(holds(session, "coalesce(now(), seen) > cast(:p as LocalDateTime)", past)).isTrue();
			assertThat(holds(session, "date(created) = make_date(:p, 3, 4)", 2026)).isTrue();
		});
	}

	@Test
	void aParameterKeepsItsClassWhereTheTypeIsInherited(TestDatabase database) {
		assertAnyClassIsBound(create(database), ":p < coalesce(CALL, CALL)", ":p < nullif(CALL, null)",
				":p < case when active then CALL end", ":p < case qty when 3 then CALL end",
				":p < (select CALL from Item)", ":p < all (select CALL from Item)", ":p not in (select CALL from Item)",
				"exists (select 1 from (select CALL v from Item) x where :p < x.v)",
				"exists (with c as (select CALL v from Item) select 1 from c x where :p < x.v)");
	}

	@Test
	void aParameterKeepsItsClassBesideAnExtreme(TestDatabase database) {
		assertAnyClassIsBound(create(database), ":p < (select max(CALL) from Item)",
				":p < (select min(CALL) from Item)", ":p < least(CALL, CALL)", ":p < greatest(CALL, CALL)");
	}

	@Test
	void otherValuesDoNotGetTheClassOfACall(TestDatabase database) {
		String day = "make_date(2026, 3, 4)";
		create(database).inSession((session) -> {
			assertThat(select(session, "coalesce(nullif(strpos(name, 'd'), 3), 1.5)")).hasToString("1.5");
			assertThat(select(session, "coalesce(nullif(" + day + ", due), created)")).hasToString("2026-03-04T10:30");
			assertThat(holds(session, "coalesce(nullif(" + day + ", due), seen) = to_timestamp(:p)", 1772620200))
				.isTrue();
			assertThat(holds(session, day + " + :p = make_date(2026, 3, 5)", 1)).isTrue();
			assertThat(holds(session, "(select x.v - :p from (select " + day + " v) x) = make_date(2026, 3, 3)", 1))
				.isTrue();
			assertThat(session.createSelectionQuery("select " + day + " + :p", Object.class)
				.setParameter("p", 1)
				.getSingleResult()).hasToString("2026-03-05");
			assertThat(select(session, day + " union select date(created)")).hasToString("2026-03-04");
			assertThat(select(session, "(select sum(x.v) from (select strpos('ab', 'b') v) x)"))
				.isEqualTo(new BigDecimal(2));
		});
	}

	@Test
	void aDateIsNotTakenForDays(TestDatabase database) {
		LocalDate date = LocalDate.of(2026, 3, 1);
		create(database).inSession((session) -> {
			assertThat(holds(session, "make_date(2026, 3, 4) - :p = make_date(2026, 3, 3)", 1)).isTrue();
			assertThat(holds(session, "(cast(make_date(2026, 3, 4) as LocalDate) - :p) by day = 3", date)).isTrue();
			assertThatException().isThrownBy(() -> holds(session, "make_date(2026, 3, 4) - :p is null", date))
				.withMessageContaining("is not an integer");
		});
	}

	@Test
	void aTypeThatTheQueryNamesCounts(TestDatabase database) {
		create(database).inSession((session) -> {
			assertThat(select(session, "function('strpos' as Long, name, 'd')")).isEqualTo(3L);
			assertThat(select(session, "function('make_date', 2026, 3, 4)")).hasToString("2026-03-04");
			assertThat(select(session, "cast(to_timestamp(5) as Instant)")).isEqualTo(Instant.ofEpochSecond(5));
			assertThat(select(session, "upper(cast(string_agg(name, ',') as String))")).isEqualTo("RED PEN");
			CriteriaBuilder builder = session.getCriteriaBuilder();
			CriteriaQuery<Integer> query = builder.createQuery(Integer.class);
			query.select(builder.function("date_part", Integer.class, builder.literal("month"),
					query.from(Item.class).get("due")));
			assertThat(session.createQuery(query).getSingleResult()).isEqualTo(3);
		});
	}

	@Test
	void aggregatesKeepTheirClausesAndClasses(TestDatabase database) {
		create(database).inSession((session) -> {
			assertThat(select(session, "bool_or(active) filter (where qty > 5)")).isNull();
			assertThat(select(session, "bool_or(active) over ()")).isEqualTo(true);
			assertThat(select(session, "ntile(2) over (order by id)")).isEqualTo(1);
			assertThat(select(session, "sum(strpos(name, 'd'))")).isEqualTo(new BigDecimal(3));
			assertThat(select(session, "sum(distinct coalesce(strpos(name, 'd'), 0))")).isEqualTo(new BigDecimal(3));
			assertThat(select(session, "sum(case when active then strpos(name, 'd') else 0 end)"))
				.isEqualTo(new BigDecimal(3));
			assertThat(select(session, "sum(qty)")).isEqualTo(3L);
			assertThatException().isThrownBy(() -> select(session, "array_agg(qty) within group (order by id)"))
				.withMessageContaining("WITHIN GROUP");
		});
	}

	private static void assertAnyClassIsBound(SessionFactory factory, String... conditions) {
		LocalDateTime past = LocalDateTime.of(2020, 1, 2, 3, 4);
		Map<String, List<Object>> smallerValues = Map.of("now()", List.of(past, Instant.EPOCH), "make_date(2026, 3, 4)",
				List.of(past, Timestamp.valueOf(past)), "strpos('abc', 'c')", List.of(2.5, 2L), "initcap('red')",
				List.of('A'));
		factory.inSession((session) -> smallerValues.forEach((call, values) -> {
			for (String condition : conditions) {
				String hql = condition.replace("CALL", call);
				values.forEach((value) -> assertThat(holds(session, hql, value)).as("%s with %s", hql, value).isTrue());
			}
		}));
	}

	private static SessionFactory create(TestDatabase database) {
		SessionFactory factory = ItemTable.WRITTEN.create(database);
		database.execute("""
				insert into Item (id, name, qty, active, due, created, seen, ref, doc)
				values (1, 'red pen', 3, true, '2026-03-04', '2026-03-04 10:30:00', '2026-03-04 10:30:00Z',
				gen_random_uuid(), '{"a": [1], "b": "x"}')""");
		return factory;
	}

	private static Object select(Session session, String expression) {
		return session.createSelectionQuery("select " + expression + " from Item", Object.class).getSingleResult();
	}

	private static boolean holds(Session session, String condition, Object parameter) {
		return !session.createSelectionQuery("select id from Item where " + condition, Long.class)
			.setParameter("p", parameter)
			.list()
			.isEmpty();
	}

	private static List<Call> calls() throws IOException {
		List<Call> calls = new ArrayList<>();
		for (String line : Files.readAllLines(Path.of("src/test/resources/function-types.txt"))) {
			if (!line.isBlank() && !line.startsWith("#")) {
				String[] cells = line.split(" ; ");
				for (String name : cells[0].split(" ")) {
					calls.add(new Call(name, cells[1], cells[2]));
				}
			}
		}
		return calls;
	}

	private record Call(String name, String arguments, String type) {

	}

	record Line(String name, LocalDate day) {

	}

}
