package io.github.dqlite4j.libraries.aggregates;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.relational.core.mapping.Table;

@Table
record Basket(@Id @Nullable Long id, @Version @Nullable Integer version, Instant created, List<Line> lines) {

	record Line(String article, BigDecimal price) {

	}

}
