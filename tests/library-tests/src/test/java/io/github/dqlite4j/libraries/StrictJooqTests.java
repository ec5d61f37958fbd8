package io.github.dqlite4j.libraries;

import java.time.LocalDateTime;

import org.jooq.DSLContext;
import org.jooq.DatePart;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.BeforeEach;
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
 * With {@code strict}, jOOQ gives the answers that it gives on PostgreSQL.
 */
@JooqTest(properties = { "libraries=jooq", "spring.datasource.dqlite.strict=true" })
class StrictJooqTests {

	private static final Table<Record> BOOK = table(name("book"));

	private static final Field<Long> ID = field(name("id"), SQLDataType.BIGINT.identity(true));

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

}
