package io.github.dqlite4j.libraries;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;

import org.jooq.DSLContext;
import org.jooq.DatePart;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jooq.types.DayToSecond;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jooq.test.autoconfigure.JooqTest;
import org.springframework.dao.DuplicateKeyException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.localDateTimeAdd;
import static org.jooq.impl.DSL.multiset;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.table;

/**
 * jOOQ gives the answers that it gives on PostgreSQL.
 */
@JooqTest(properties = "libraries=jooq")
@Tag("slow")
class JooqAnswersTests {

	private static final Table<Record> BOOK = table(name("book"));

	private static final Field<Long> ID = field(name("id"), SQLDataType.BIGINT.generatedByDefaultAsIdentity());

	private static final Field<String> TITLE = field(name("title"), SQLDataType.VARCHAR(100));

	private static final Field<LocalDateTime> AT = field(name("at"), SQLDataType.LOCALDATETIME(6));

	private static final LocalDateTime TIME = LocalDateTime.parse("2024-01-31T10:00:00.123456");

	@Autowired
	private DSLContext dsl;

	@BeforeEach
	void createTable() {
		this.dsl.createTable(BOOK).columns(ID, TITLE, AT).primaryKey(ID).unique(TITLE).execute();
		this.dsl.insertInto(BOOK, TITLE, AT).values("Emma", TIME).execute();
	}

	@Test
	void anInsertReturnsItsOwnRows() {
		assertThat(this.dsl.insertInto(BOOK, TITLE).values("Kim").values("Ulysses").returningResult(ID).fetch(ID))
			.containsExactly(2L, 3L);
		assertThat(this.dsl.insertInto(BOOK, TITLE)
			.values("Emma")
			.onConflict(TITLE)
			.doUpdate()
			.set(AT, TIME)
			.returningResult(ID)
			.fetch(ID)).containsExactly(1L);
		assertThat(this.dsl.insertInto(BOOK, TITLE).values("Emma").onConflictDoNothing().returningResult(ID).fetch(ID))
			.isEmpty();
		assertThatExceptionOfType(DuplicateKeyException.class)
			.isThrownBy(() -> this.dsl.insertInto(BOOK, TITLE).values("Emma").execute());
	}

	@Test
	void timesAreExact() {
		assertThat(this.dsl.select(AT, localDateTimeAdd(AT, 1, DatePart.MONTH)).from(BOOK).fetchSingle().intoList())
			.containsExactly(TIME, TIME.plusMonths(1));
		assertThat(this.dsl.fetchValue(multiset(select(AT).from(BOOK))).getValues(AT)).containsExactly(TIME);
	}

	@Test
	void anIntervalIsAddedAndSubtracted() {
		DayToSecond interval = new DayToSecond(1, 2, 3, 4, 5000);
		Duration duration = Duration.parse("P1DT2H3M4.000005S");
		assertThat(this.dsl.select(AT.add(interval), AT.sub(interval), AT.add(DSL.inline(interval)))
			.from(BOOK)
			.fetchSingle()
			.intoList()).containsExactly(TIME.plus(duration), TIME.minus(duration), TIME.plus(duration));
	}

	@Test
	void rowsAreAssignedAndSelected() {
		this.dsl.update(BOOK).set(DSL.row(TITLE, AT), DSL.row("Kim, \"2\"", TIME.plusDays(1))).execute();
		assertThat(this.dsl.select(DSL.row(ID, TITLE, AT)).from(BOOK).fetchSingle().value1().intoList())
			.containsExactly(1L, "Kim, \"2\"", TIME.plusDays(1));
	}

	@Test
	void queriesAndWritesAreLimited() {
		this.dsl.insertInto(BOOK, TITLE, AT).values("Kim", TIME).values("Ulysses", TIME.plusDays(1)).execute();
		assertThat(this.dsl.select(ID).from(BOOK).orderBy(AT).limit(1).withTies().fetch(ID))
			.containsExactlyInAnyOrder(1L, 2L);
		assertThat(this.dsl.deleteFrom(BOOK).limit(1).execute()).isOne();
		assertThat(this.dsl.fetchCount(BOOK)).isEqualTo(2);
	}

	@Test
	void timesAreSubtracted() {
		Duration length = Duration.parse("P2DT3H0.5S");
		for (Duration signed : List.of(length, length.negated())) {
			assertThat(this.dsl.select(DSL.localDateTimeDiff(AT, TIME.minus(signed)))
				.from(BOOK)
				.fetchSingle()
				.value1()
				.toDuration()).isEqualTo(signed);
		}
	}

	@Test
	void pathsAndBitsAreCalculated() {
		Field<JSONB> document = DSL.val(JSONB.valueOf("{\"a\": [1, 2]}"));
		assertThat(this.dsl.select(DSL.jsonbValue(document, "$.a[1]"), ID.bitXor(3L))
			.from(BOOK)
			.where(DSL.jsonbExists(document, "$.a"))
			.fetchSingle()
			.intoList()).containsExactly(JSONB.valueOf("2"), 2L);
	}

	@Test
	void tablesAreDescribed() {
		assertThat(this.dsl.meta().getTables("book")).singleElement()
			.satisfies((book) -> assertThat(book.fields()).extracting(Field::getName)
				.containsExactly("id", "title", "at"));
	}

}
