package io.github.dqlite4j.reactive;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.UUID;

import org.springframework.data.annotation.Id;

/**
 * A property of each type that the JDBC driver converts.
 */
record Sample(@Id Integer id, Boolean flag, Byte tiny, Short small, Integer whole, Long big, BigInteger huge,
		Float single, Double exact, BigDecimal amount, Character letter, String text, byte[] bytes, ByteBuffer buffer,
		UUID uuid, DayOfWeek weekday, LocalDate day, LocalTime time, OffsetTime offsetTime, LocalDateTime local,
		Date legacy, Instant instant, Instant instantWithoutZone, OffsetDateTime offsetMoment, ZonedDateTime zoned,
		Year year, YearMonth yearMonth, MonthDay monthDay, Timestamp sqlTimestamp, java.sql.Date sqlDate,
		java.sql.Time sqlTime) {

}
