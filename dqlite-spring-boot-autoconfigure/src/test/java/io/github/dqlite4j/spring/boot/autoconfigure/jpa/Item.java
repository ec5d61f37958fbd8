package io.github.dqlite4j.spring.boot.autoconfigure.jpa;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.UUID;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.DynamicInsert;

/**
 * An entity with amounts, times and a name.
 */
@Entity
@DynamicInsert
class Item {

	@Id
	long id = 1;

	String name;

	@Column(precision = 12, scale = 2)
	BigDecimal price;

	BigDecimal total;

	Boolean active;

	@ColumnDefault("current_timestamp")
	LocalDateTime created;

	@ColumnDefault("current_timestamp")
	Instant seen;

	UUID ref;

}
