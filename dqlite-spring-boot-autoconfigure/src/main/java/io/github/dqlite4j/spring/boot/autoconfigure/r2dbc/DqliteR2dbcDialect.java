package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import org.springframework.data.convert.ConverterBuilder;
import org.springframework.data.r2dbc.dialect.R2dbcDialect;
import org.springframework.data.relational.core.dialect.AnsiDialect;
import org.springframework.data.relational.core.dialect.ArrayColumns;
import org.springframework.data.relational.core.dialect.IdGeneration;
import org.springframework.data.relational.core.dialect.LimitClause;
import org.springframework.data.relational.core.sql.SqlIdentifier;
import org.springframework.data.relational.core.sql.render.PostgresUpsertRenderContext;
import org.springframework.data.relational.core.sql.render.UpsertRenderContext;
import org.springframework.r2dbc.core.binding.BindMarkersFactory;

import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.spring.internal.data.RelationalDialect;

/**
 * Spring Data R2DBC dialect for dqlite.
 */
public sealed class DqliteR2dbcDialect extends RelationalDialect implements R2dbcDialect {

	/**
	 * The shared instance, which has no state.
	 */
	public static final DqliteR2dbcDialect INSTANCE = HAS_UPSERT ? new WithUpsert() : new DqliteR2dbcDialect();

	private DqliteR2dbcDialect() {
	}

	@Override
	public BindMarkersFactory getBindMarkersFactory() {
		return BindMarkersFactory.indexed("$", 1);
	}

	@Override
	public IdGeneration getIdGeneration() {
		return new IdGeneration() {

			@Override
			public String createSequenceQuery(SqlIdentifier sequenceName) {
				return nextValueQuery(sequenceName);
			}

		};
	}

	/**
	 * The driver translates the clauses of the standard.
	 */
	@Override
	public LimitClause limit() {
		return AnsiDialect.INSTANCE.limit();
	}

	@Override
	public ArrayColumns getArraySupport() {
		return AnsiDialect.INSTANCE.getArraySupport();
	}

	@Override
	public Set<Class<?>> simpleTypes() {
		return Set.of(UUID.class, OffsetDateTime.class, OffsetTime.class, ZonedDateTime.class, Year.class,
				YearMonth.class, MonthDay.class);
	}

	/**
	 * Spring Data reads each value with the class of its column, and converts it to that
	 * of the property.
	 */
	@Override
	public Collection<Object> getConverters() {
		return List.of(read(OffsetDateTime.class, Instant.class, OffsetDateTime::toInstant),
				read(OffsetDateTime.class, ZonedDateTime.class, OffsetDateTime::toZonedDateTime),
				read(OffsetDateTime.class, LocalDateTime.class,
						(time) -> LocalDateTime.ofInstant(time.toInstant(), ZoneId.systemDefault())),
				read(OffsetDateTime.class, Date.class, (time) -> Date.from(time.toInstant())),
				read(OffsetDateTime.class, Timestamp.class, (time) -> Timestamp.from(time.toInstant())),
				read(LocalDateTime.class, OffsetDateTime.class, (time) -> inUtc(time).toOffsetDateTime()),
				read(LocalDateTime.class, ZonedDateTime.class, DqliteR2dbcDialect::inUtc),
				read(LocalDateTime.class, Date.class, (time) -> new Date(Timestamp.valueOf(time).getTime())),
				read(LocalDateTime.class, Timestamp.class, Timestamp::valueOf),
				read(LocalDate.class, java.sql.Date.class, java.sql.Date::valueOf),
				read(LocalTime.class, java.sql.Time.class, java.sql.Time::valueOf),
				read(String.class, LocalDate.class, (text) -> TemporalText.parse(text).requireDate()),
				read(String.class, LocalTime.class, LocalTime::parse),
				read(String.class, LocalDateTime.class, (text) -> TemporalText.parse(text).dateTime()),
				read(String.class, Instant.class, (text) -> TemporalText.parse(text).offsetDateTime().toInstant()),
				read(String.class, OffsetDateTime.class, (text) -> TemporalText.parse(text).offsetDateTime()),
				read(String.class, OffsetTime.class, OffsetTime::parse),
				read(String.class, ZonedDateTime.class,
						(text) -> TemporalText.parse(text).offsetDateTime().toZonedDateTime()),
				read(String.class, Year.class, Year::parse), read(String.class, YearMonth.class, YearMonth::parse),
				read(String.class, MonthDay.class, MonthDay::parse),
				read(Number.class, Boolean.class, (value) -> value.doubleValue() != 0),
				read(Number.class, Year.class, (value) -> Year.of(value.intValue())));
	}

	private static ZonedDateTime inUtc(LocalDateTime local) {
		return local.atZone(ZoneId.systemDefault()).withZoneSameInstant(ZoneOffset.UTC);
	}

	private static <S, T> Object read(Class<S> stored, Class<T> property, Function<S, T> conversion) {
		return ConverterBuilder.reading(stored, property, conversion);
	}

	private static final class WithUpsert extends DqliteR2dbcDialect {

		@Override
		public UpsertRenderContext getUpsertRenderContext() {
			return PostgresUpsertRenderContext.INSTANCE;
		}

	}

}
