package io.github.dqlite4j.jdbc.internal.definitions.pgcatalog;

import java.util.List;
import java.util.Locale;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import org.jspecify.annotations.Nullable;

/**
 * A type as PostgreSQL's catalog describes it.
 *
 * @param name the name in the standard
 * @param internal the name in {@code pg_type}
 * @param length the most characters
 * @param precision the digits or bits of a number
 * @param scale the digits behind the point
 */
record CatalogColumnType(String name, String internal, @Nullable Integer length, @Nullable Integer precision,
		@Nullable Integer scale) {

	static final List<String> BUILT_IN = List
		.of("bool bytea int2 int4 int8 float4 float8 numeric text varchar bpchar uuid json jsonb xml date time timetz timestamp timestamptz interval inet cidr macaddr oid"
			.split(" "));

	static CatalogColumnType of(String declared) {
		String ofEnum = EnumColumn.name(declared);
		SqlType type = SqlType.declared(declared);
		ArrayType array = type.array();
		if (array != null) {
			return named("ARRAY", "_" + array.element().name().toLowerCase(Locale.ROOT));
		}
		String word = SqlType
			.withoutCopied(
					TypeName.parse(Objects.requireNonNullElse(JsonColumns.writtenName(declared), declared)).name())
			.toLowerCase(Locale.ROOT)
			.replaceFirst("_(text|blob)$", "");
		if (ofEnum != null || word.equals("citext")) {
			return named("USER-DEFINED", Objects.requireNonNullElse(ofEnum, word));
		}
		Integer size = (type.size() < 0) ? null : type.size();
		return switch (type.kind()) {
			case BOOLEAN -> word.equals("bit") ? named(word, word) : named("boolean", "bool");
			case INTEGER -> new CatalogColumnType(
					(type.size() == Long.SIZE) ? "bigint" : (type.size() == Short.SIZE) ? "smallint" : "integer",
					"int" + type.size() / Byte.SIZE, null, size, 0);
			case DECIMAL ->
				new CatalogColumnType("numeric", "numeric", null, size, (size != null) ? type.scale() : null);
			case DOUBLE -> (word.matches("real|float4") || size != null && size <= 24)
					? new CatalogColumnType("real", "float4", null, 24, null)
					: new CatalogColumnType("double precision", "float8", null, 53, null);
			case TIME -> named("time without time zone", "time");
			case TIMESTAMP -> named("timestamp without time zone", "timestamp");
			case INSTANT -> named("timestamp with time zone", "timestamptz");
			default -> switch (word) {
				case "varchar", "character varying", "char varying" ->
					new CatalogColumnType("character varying", "varchar", size, null, null);
				case "char", "character", "bpchar" ->
					new CatalogColumnType("character", "bpchar", Math.max(1, type.size()), null, null);
				case "clob" -> named("text", "text");
				case "timetz", "time with time zone" -> named("time with time zone", "timetz");
				default -> named(word, word);
			};
		};
	}

	private static CatalogColumnType named(String name, String internal) {
		return new CatalogColumnType(name, internal, null, null, null);
	}

}
