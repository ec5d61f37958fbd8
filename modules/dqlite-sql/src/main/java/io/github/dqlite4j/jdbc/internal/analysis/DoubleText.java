package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import org.jspecify.annotations.Nullable;

/**
 * Whether a value may be the text that SQLite makes of a double. It writes
 * 1.0410958904109588 with a 9 at the end. There that digit means nothing, while in a
 * literal it must be kept. Any stored text or wide decimal may have been made by SQLite.
 */
public enum DoubleText {

	/** All its digits are from literals, parameters or exact numbers. */
	NEVER,

	/** It is no such text, but a cast or a part of it may be one. */
	IF_DERIVED,

	/** It may be one. */
	POSSIBLE;

	private static final Set<String> PICKING = Set.of("COALESCE", "IFNULL");

	/**
	 * What returns an object or an array, if it returns JSON.
	 */
	private static final Set<String> BUILDING = Set.of("||", "-", "JSON_AGG", "JSONB_AGG", "JSON_OBJECT_AGG",
			"JSONB_OBJECT_AGG", "JSON_BUILD_OBJECT", "JSONB_BUILD_OBJECT", "JSON_BUILD_ARRAY", "JSONB_BUILD_ARRAY",
			"JSONB_SET", "JSONB_PATH_QUERY_ARRAY", "ROW_TO_JSON");

	/**
	 * Judge a value by its type. A column of JSON holds a bare number as a number.
	 */
	static DoubleText of(Operand value, Table.@Nullable Column column) {
		return switch (value.kind()) {
			case DOUBLE -> IF_DERIVED;
			case DECIMAL -> (column != null && column.type().keepsText()) ? POSSIBLE : NEVER;
			case JSON -> (column != null && !column.type().keepsText()) ? IF_DERIVED : POSSIBLE;
			case TEXT, ARRAY, BINARY, BYTEA, UNKNOWN -> value.isUntyped() ? NEVER : POSSIBLE;
			default -> NEVER;
		};
	}

	/**
	 * Judge the result of an operation.
	 * @param sources its operands; for a CASE, only the results
	 */
	static DoubleText of(Expression operation, Facts result, List<Facts> sources) {
		Kind kind = result.type().kind();
		if (kind != Kind.JSON && kind != Kind.TEXT && kind != Kind.DECIMAL) {
			return result.doubleText();
		}
		String name = (operation instanceof Expression.Call call) ? call.name()
				: (operation instanceof Expression.Binary binary) ? binary.operator() : "";
		DoubleText given = ofAny(sources);
		if (given == NEVER || operation instanceof Expression.Case || PICKING.contains(name)) {
			return given;
		}
		Kind first = sources.get(0).type().kind();
		if (operation.castType() != null && first == kind) {
			return given;
		}
		boolean wraps = name.startsWith("TO_JSON") && (first == Kind.TEXT || first == Kind.ARRAY);
		return (kind == Kind.JSON && (wraps || BUILDING.contains(name))) ? IF_DERIVED : POSSIBLE;
	}

	/**
	 * Judge a value that is one of several.
	 */
	static DoubleText ofAny(List<Facts> values) {
		return values.stream().map(Facts::doubleText).max(Comparator.naturalOrder()).orElse(NEVER);
	}

}
