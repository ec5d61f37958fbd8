package io.github.dqlite4j.r2dbc;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

import io.github.dqlite4j.testing.Awaiting;
import io.r2dbc.spi.Blob;
import io.r2dbc.spi.Clob;
import io.r2dbc.spi.ColumnMetadata;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Parameters;
import io.r2dbc.spi.R2dbcBadGrammarException;
import io.r2dbc.spi.R2dbcDataIntegrityViolationException;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.R2dbcNonTransientResourceException;
import io.r2dbc.spi.R2dbcType;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.RowMetadata;
import io.r2dbc.spi.Statement;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import static io.github.dqlite4j.r2dbc.Database.all;
import static io.github.dqlite4j.r2dbc.Database.assertFails;
import static io.github.dqlite4j.r2dbc.Database.await;
import static io.github.dqlite4j.r2dbc.Database.counts;
import static io.github.dqlite4j.r2dbc.Database.query;
import static io.github.dqlite4j.r2dbc.Database.update;
import static io.github.dqlite4j.r2dbc.Database.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for markers, values, results and errors.
 */
@Tag("slow")
class StatementTests {

	@AutoClose
	private final Database database = new Database();

	private final Connection connection = this.database.connect();

	@Test
	void valuesHaveTheFormOfTheirColumn() {
		all(counts(statement("create table host (code char(3), load real, ip inet)").execute()));
		assertThat(all(values(statement("insert into host values ($1, $2, $3)").bind(0, "a")
			.bind(1, 0.1)
			.bind(2, "0::01")
			.returnGeneratedValues("code")
			.execute()))).containsExactly("a  ");
		assertThat(all(values(
				statement("select ip from host where code = $1 and load = $2").bind(0, "a  ").bind(1, 0.1f).execute())))
			.containsExactly("::1");
	}

	@Test
	void markersAreBoundByNumberAndName() {
		assertThat(all(values(statement("select $2 || $1 || $2 || '$1' -- $3").bind(0, "a").bind("$2", "b").execute())))
			.containsExactly("bab$1");
		assertThat(all(
				values(statement("select :x || ? || :x || @y").bind("x", "a").bind(1, "b").bind("@y", "c").execute())))
			.containsExactly("abac");
		assertThatIllegalArgumentException().isThrownBy(() -> statement("select ?, $1"))
			.withMessageContaining("number all markers or none");
	}

	@Test
	void aStringBesideANumberMustBeOne() {
		await(update(this.connection, "create table n (id int); insert into n values (1), (20)"));
		String delete = "delete from n where id < $1 and id + 1 <> $1";
		assertFails(counts(statement(delete).bind(0, "x").execute()), R2dbcException.class, "22P02");
		assertFails(counts(statement(delete).bind(0, "0").add().bind(0, "0,5").execute()), R2dbcException.class,
				"22P02");
		assertThat(all(counts(statement(delete).bind(0, "3").execute()))).containsExactly(1L);
	}

	@Test
	void valuesComeBackWithTheClassesOfR2dbc() {
		Map<String, Object> values = new LinkedHashMap<>();
		values.put("boolean", true);
		values.put("smallint", (short) -7);
		values.put("integer", 7);
		values.put("bigint", Long.MIN_VALUE);
		values.put("double precision", 0.1);
		values.put("numeric(10,2)", new BigDecimal("1.50"));
		values.put("varchar(10)", "ä😀");
		values.put("bytea", ByteBuffer.wrap(new byte[] { 0, -1 }));
		values.put("date", LocalDate.of(1500, 2, 28));
		values.put("time", LocalTime.of(1, 2, 3, 4000));
		values.put("time with time zone", OffsetTime.parse("01:02:03+04:00"));
		values.put("timestamp", LocalDateTime.parse("2026-03-29T02:30:00.000001"));
		values.put("timestamp with time zone", OffsetDateTime.parse("2026-10-25T00:30:00Z"));
		values.forEach((type, value) -> {
			await(update(this.connection, "drop table if exists v; create table v (x " + type + ")"));
			assertThat(all(
					values(statement("insert into v values ($1)").bind(0, value).returnGeneratedValues("x").execute())))
				.as(type)
				.containsExactly(value);
			assertThat(all(rows("select x from v",
					(row, columns) -> List.of(row.get("X"),
							columns.getColumnMetadata(0).getJavaType().isInstance(value)))))
				.as(type)
				.containsExactly(List.of(value, true));
		});
	}

	@Test
	void parameterIsConvertedToItsType() {
		assertThat(all(values(statement("select typeof($1)").bind(0, Parameters.in(R2dbcType.BIGINT, "7")).execute())))
			.containsExactly("integer");
	}

	@Test
	void largeObjectsAreReadInParts() {
		Statement statement = statement("select hex($1) || $2")
			.bind(0, Blob.from(Flux.just(1, 2).map((part) -> ByteBuffer.wrap(new byte[] { part.byteValue() }))))
			.bind(1, Clob.from(Flux.just("a", "b")));
		assertThat(all(values(statement.execute()))).containsExactly("0102ab");
	}

	@Test
	void generatedValuesComeWithTheNumberOfRows() {
		Statement insert = statement("insert into item (name) values ($1), ($1 || 2); -- two")
			.returnGeneratedValues("\"id\"");
		assertThat(all(values(insert.bind(0, "a").add().bind(0, "b").execute()))).containsExactly(1L, 2L, 3L, 4L);
		assertThat(all(counts(insert("c").returnGeneratedValues().execute()))).containsExactly(1L);
		assertFails(insert("d").returnGeneratedValues("\"nothing\"").execute(), R2dbcBadGrammarException.class,
				"42703");
		assertThatIllegalStateException().isThrownBy(() -> statement("select 1").returnGeneratedValues());
	}

	@Test
	void generatedValuesHaveTheLabelsOfPostgreSql() {
		await(update(this.connection, "create table v (myId int default 1, \"yourId\" int default 2)"));
		Statement insert = statement("insert into v default values").returnGeneratedValues("myId", "\"yourId\"");
		assertThat(all(Flux.from(insert.execute())
			.flatMap((result) -> result
				.map((row, columns) -> columns.getColumnMetadatas().stream().map(ColumnMetadata::getName).toList()))))
			.containsExactly(List.of("myid", "yourId"));
	}

	@Test
	void severalExecutionsAreAppliedCompletelyOrNotAtAll() throws SQLException {
		String sql = "insert into item (name) values ('a')";
		for (Publisher<? extends Result> twice : List.of(insert("a").add().bind(0, "a").execute(),
				insert("a").add().bind(0, "a").returnGeneratedValues().execute(),
				this.connection.createBatch().add(sql).add(sql).execute())) {
			assertFails(twice, R2dbcDataIntegrityViolationException.class, "23505");
			assertThat(this.database.ids()).isEmpty();
			assertThat(this.connection.isAutoCommit()).isTrue();
		}
		assertThat(all(counts(this.connection.createBatch().add(sql).add("update item set id = 5").execute())))
			.containsExactly(1L, 1L);
		assertThat(this.database.ids()).containsExactly(5L);
	}

	@Test
	void entryOfABatchIsUndoneAsAWholeInATransaction() throws SQLException {
		Connection going = this.database.connect(this.database.url() + "&abortOnError=false");
		await(going.beginTransaction());
		assertFails(going.createBatch()
			.add("insert into item (id) values (1); insert into item (id) values (2)")
			.add("insert into item (id) values (3); insert into item (id) values (1)")
			.execute(), R2dbcDataIntegrityViolationException.class, "23505");
		assertThat(all(values(
				going.createBatch().add("insert into item (id) values (4) returning id; select 7::bigint").execute())))
			.containsExactly(4L, 7L);
		await(going.commitTransaction());
		assertThat(this.database.ids()).containsExactly(1L, 2L, 4L);
	}

	@Test
	void nothingRunsWithoutASubscriberAndAgainForEach() throws SQLException {
		Publisher<? extends Result> insert = statement("insert into item default values").execute();
		assertThat(all(query(this.connection, "select id from item"))).isEmpty();
		await(insert);
		await(insert);
		assertThat(this.database.ids()).containsExactly(1L, 2L);
	}

	@Test
	void resultOutlivesTheSubscriptionToItsStatementAndIsConsumedOnce() {
		Result result = Mono.from(statement("select 1 union select 2").execute()).block(Awaiting.DEADLINE);
		assertThat(all(values(Mono.just(result)))).containsExactly(1, 2);
		assertThatIllegalStateException().isThrownBy(result::getRowsUpdated);
	}

	@Test
	void rowIsRefusedOutsideOfItsMapping() {
		assertThatIllegalStateException()
			.isThrownBy(() -> await(rows("select 1", (row, columns) -> row).map((row) -> row.get(0))))
			.withMessageContaining("only valid in its mapping function");
	}

	@Test
	void rowsFollowDemandAndOtherStatementsRunMeanwhile() {
		AtomicInteger mapped = new AtomicInteger();
		StepVerifier.create(rows("values (1), (2), (3)", (row, columns) -> mapped.incrementAndGet()), 2)
			.expectNext(1, 2)
			.then(() -> assertThat(all(query(this.connection, "select 9"))).containsExactly(9))
			.then(() -> assertThat(mapped).hasValue(2))
			.thenRequest(1)
			.expectNext(3)
			.expectComplete()
			.verify(Awaiting.DEADLINE);
	}

	@Test
	void subscriberThatBlocksOnItsOwnConnectionGetsItsAnswer() {
		assertThat(all(query(this.connection, "values (1), (2)")
			.map((value) -> value.equals(1) ? await(query(this.connection, "select 9")) : value)))
			.containsExactly(9, 2);
	}

	@Test
	void errorsHaveTheClassesOfR2dbc() {
		await(insert("a").execute());
		assertFails(insert("a").execute(), R2dbcDataIntegrityViolationException.class, "23505");
		assertFails(statement("select $1").bind(0, Double.NaN).execute(), R2dbcDataIntegrityViolationException.class,
				"22003");
		assertFails(rows("select 'x'", (row, columns) -> row.get(0, Integer.class)),
				R2dbcDataIntegrityViolationException.class, "22018");
		assertFails(query(this.connection, Database.NUMBERS + "select json(iif(i < 99999, '1', '{')) from n"),
				R2dbcDataIntegrityViolationException.class, "22P02");
		assertFails(query(this.connection, "select 1 / 0"), R2dbcDataIntegrityViolationException.class, "22012");
		assertThatExceptionOfType(R2dbcBadGrammarException.class)
			.isThrownBy(() -> await(query(this.connection, "select * from nothing")))
			.satisfies((ex) -> assertThat(ex.getSql()).isEqualTo("select * from nothing"));
		await(this.connection.close());
		assertFails(query(this.connection, "select 1"), R2dbcNonTransientResourceException.class, "08003");
	}

	@Test
	void resultsHaveTheOrderAndClassesOfPostgreSql() {
		UUID ref = UUID.randomUUID();
		for (Object value : List.of(LocalTime.parse("09:00:00.123456"), ref, true)) {
			String type = (value instanceof UUID) ? "uuid" : (value instanceof Boolean) ? "boolean" : "time";
			assertThat(all(query(this.connection, "select v from (select null as v union all select '" + value + "'::"
					+ type + ") as t order by v limit 1")))
				.containsExactly(value);
		}
	}

	private Statement statement(String sql) {
		return this.connection.createStatement(sql);
	}

	private Statement insert(String name) {
		return statement("insert into item (name) values ($1)").bind(0, name);
	}

	private <T> Flux<T> rows(String sql, BiFunction<Row, RowMetadata, T> mapping) {
		return Flux.from(statement(sql).execute()).concatMap((result) -> result.map(mapping));
	}

}
