package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.UUID;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

/**
 * An entity with amounts, times and a name.
 */
@Entity(name = "Item")
@DynamicInsert
class Item {

	@Id
	long id = 1;

	@Column(length = 20)
	String name;

	@Column(precision = 12, scale = 2)
	BigDecimal price;

	BigDecimal total;

	Integer qty;

	Boolean active;

	LocalDate due;

	LocalTime opens;

	@ColumnDefault("current_timestamp")
	LocalDateTime created;

	@ColumnDefault("current_timestamp")
	Instant seen;

	UUID ref;

	@JdbcTypeCode(SqlTypes.JSON)
	String doc;

}
