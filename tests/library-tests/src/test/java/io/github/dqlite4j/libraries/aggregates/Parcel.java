package io.github.dqlite4j.libraries.aggregates;

import org.jspecify.annotations.Nullable;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

@Table(schema = "post")
record Parcel(@Id long id, String city, @Nullable Label label) {

	record Label(String code) {

	}

}
