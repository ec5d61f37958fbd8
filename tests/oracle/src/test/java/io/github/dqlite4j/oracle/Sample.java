package io.github.dqlite4j.oracle;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;

/**
 * One operand of each type. Most are columns of the table {@code sample}, and the record
 * knows them by their letters.
 */
enum Sample {

	B("boolean", "true"), I("integer", "7"), L("bigint", "2"), N("numeric(10, 2)", "-2.50"),

	F("double precision", "0.0136986301369863"), T("text", "'ab3'"),

	U("uuid", "'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'"), J("jsonb", "'[\"ab3\"]'"), Y("bytea", "'\\x4133'"),

	D("date", "'2026-03-01'"), H("time", "'10:30:00'"), S("timestamp", "'2026-03-01 10:30:15'"),

	Z("timestamptz", "'2026-04-05 08:00:00Z'"), A("integer[]", "'{7,3}'"),

	V("", "interval '1 day 02:00'"), Q("", "'3'");

	final String type;

	private final String value;

	Sample(String type, String value) {
		this.type = type;
		this.value = value;
	}

	static Stream<Sample> columns() {
		return Stream.of(values()).filter((sample) -> !sample.type.isEmpty());
	}

	static List<String> script() {
		return List.of(
				columns().map((column) -> column.sql() + " " + column.type)
					.collect(Collectors.joining(", ", "create table sample (", ")")),
				columns().map((column) -> column.value)
					.collect(Collectors.joining(", ", "insert into sample values (", ")")));
	}

	String sql() {
		return this.type.isEmpty() ? this.value : name().toLowerCase(Locale.ROOT);
	}

	Operand operand() {
		return switch (this) {
			case V -> Operand.of(SqlType.of(Kind.INTERVAL));
			case Q -> Operand.literal(SqlType.of(Kind.TEXT), "3");
			case A -> Operand.of(new ArrayType(ElementType.INT4, "").sqlType());
			default -> Operand.of(SqlType.declared(this.type));
		};
	}

}
