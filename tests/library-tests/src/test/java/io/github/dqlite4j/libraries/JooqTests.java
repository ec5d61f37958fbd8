package io.github.dqlite4j.libraries;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.UUID;

import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.table;

@LibraryTest("libraries=jooq")
class JooqTests {

	private static final Table<Record> BOOK = table(name("book"));

	private static final Field<Long> ID = field(name("id"), SQLDataType.BIGINT.generatedByDefaultAsIdentity());

	private static final Field<String> TITLE = field(name("title"), SQLDataType.VARCHAR(100).notNull());

	private static final Field<Integer> COPIES = field(name("copies"), SQLDataType.INTEGER.notNull());

	private static final Field<LocalDateTime> AT = field(name("at"), SQLDataType.LOCALDATETIME);

	private static final Field<LocalDate> DAY = field(name("day"), SQLDataType.LOCALDATE);

	private static final Field<Boolean> OPEN = field(name("open"), SQLDataType.BOOLEAN);

	private static final Field<BigDecimal> PRICE = field(name("price"), SQLDataType.DECIMAL(10, 2));

	private static final Field<UUID> KEY = field(name("key"), SQLDataType.UUID);

	@Autowired
	private DSLContext dsl;

	@Autowired
	private JdbcClient jdbc;

	@BeforeEach
	void createTable() {
		this.dsl.dropTableIfExists(BOOK).execute();
		this.dsl.createTable(BOOK).columns(ID, TITLE, COPIES).primaryKey(ID).unique(TITLE).execute();
	}

	@Test
	void speaksPostgreSql() {
		assertThat(this.dsl.dialect()).isEqualTo(SQLDialect.POSTGRES);
	}

	@Test
	void insertsAndReads() {
		Long id = this.dsl.insertInto(BOOK, TITLE, COPIES).values("Emma", 2).returningResult(ID).fetchSingle(ID);
		this.dsl.insertInto(BOOK, TITLE, COPIES)
			.values("Emma", 3)
			.onConflict(TITLE)
			.doUpdate()
			.set(COPIES, COPIES.plus(3))
			.execute();
		this.dsl.insertInto(BOOK, TITLE, COPIES).values("Ulysses", 1).execute();
		assertThat(this.dsl.select(COPIES).from(BOOK).where(ID.eq(id)).fetchSingle(COPIES)).isEqualTo(5);
		assertThat(this.dsl.select(TITLE).from(BOOK).orderBy(TITLE.desc()).limit(1).offset(1).fetch(TITLE))
			.containsExactly("Emma");
	}

	@Test
	void joinsTablesOfTwoSchemas() {
		this.dsl.createSchemaIfNotExists("stock").execute();
		Table<Record> shelf = table(name("stock", "shelf"));
		Field<String> title = field(name("stock", "shelf", "title"), String.class);
		this.dsl.createTable(shelf).columns(TITLE).execute();
		this.dsl.insertInto(shelf, title).values("Emma").execute();
		this.dsl.insertInto(BOOK, TITLE, COPIES).values("Emma", 4).execute();
		assertThat(this.dsl.select(COPIES)
			.from(table(name("public", "book")))
			.join(shelf)
			.on(title.eq(field(name("public", "book", "title"), String.class)))
			.fetch(COPIES)).containsExactly(4);
		assertThat(this.dsl.deleteFrom(shelf).where(title.eq("Emma")).execute()).isOne();
	}

	@Test
	void rollsBack() {
		this.dsl.insertInto(BOOK, TITLE, COPIES).values("Emma", 1).execute();
		assertThatExceptionOfType(DuplicateKeyException.class).isThrownBy(() -> this.dsl.transaction((transaction) -> {
			transaction.dsl().update(BOOK).set(COPIES, 9).execute();
			transaction.dsl().insertInto(BOOK, TITLE, COPIES).values("Emma", 1).execute();
		}));
		assertThat(this.dsl.select(COPIES).from(BOOK).fetch(COPIES)).containsExactly(1);
	}

	@Test
	void sharesValuesWithOtherLibraries() {
		LocalDateTime at = LocalDateTime.of(2026, 12, 24, 18, 30, 0, 123_456_000);
		UUID key = UUID.randomUUID();
		this.jdbc.sql("CREATE TABLE event (at TIMESTAMP, day DATE, open BOOLEAN, price DECIMAL(10, 2), key UUID)")
			.update();
		this.dsl.insertInto(table("event"), AT, DAY, OPEN, PRICE, KEY)
			.values(at, at.toLocalDate(), true, new BigDecimal("1.25"), key)
			.execute();
		assertThat(this.jdbc
			.sql("SELECT count(*) FROM event WHERE at = ? AND day = ? AND open = ? AND price = ? AND key = ?")
			.params(at, at.toLocalDate(), true, new BigDecimal("1.25"), key)
			.query(Integer.class)
			.single()).isOne();
		this.jdbc.sql("UPDATE event SET price = 1.5").update();
		assertThat(this.dsl.select(AT, DAY, OPEN, PRICE, KEY).from("event").where(AT.eq(at)).fetchSingle().intoList())
			.containsExactly(at, at.toLocalDate(), true, new BigDecimal("1.50"), key);
	}

}
