package io.github.dqlite4j.spring.boot.autoconfigure.data;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/**
 * An aggregate with amounts, times and a name.
 */
@Table
record Item(@Id Long id, String name, BigDecimal price, Integer qty, LocalDateTime created, Instant seen) {
}
