package io.github.dqlite4j.jdbc.internal.functions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;

/**
 * The {@link Signature}s of operators and casts. An operator that SQLite lacks is
 * respelled as a call, so it is in the {@link FunctionTable}.
 */
final class OperatorTable {

	static final Map<String, SqlFunction> OPERATORS = new HashMap<>();

	/** What can be cast besides values of one family, and to or from a text. */
	static final List<Signature> CASTS = new SqlFunction("""
			int -> bool | bool -> int | json -> number | json -> bool | timestamptz -> time | time -> interval
			| interval -> time""", null).signatures();

	static {
		add("+", """
				number number? -> number | date int -> date | int date -> date | interval interval -> interval
				| timestamp interval -> timestamp | timestamptz interval -> timestamptz | time interval -> time
				| interval timestamp -> timestamp | interval timestamptz -> timestamptz | interval time -> time
				| date time -> timestamp | time date -> timestamp | +any -> first""");
		add("-", """
				number number? -> number | date date -> int | date int -> date | interval interval? -> interval
				| timestamp interval -> timestamp | timestamptz interval -> timestamptz | time interval -> time
				| timestamptz timestamptz -> interval | time time -> interval
				| json text -> json | json int -> json | json array -> json""", Trait.NEEDS_TYPE);
		add("*", "number number -> number | interval float -> interval | float interval -> interval", Trait.NEEDS_TYPE);
		add("/", "number number -> number | interval float -> interval", Trait.NEEDS_TYPE);
		add("%", "whole whole -> whole | numeric numeric -> numeric", Trait.NEEDS_TYPE);
		add("&,|", "whole whole -> whole", Trait.NEEDS_TYPE);
		add("<<,>>", "whole int -> whole", Trait.NEEDS_TYPE);
		add("~", "whole -> whole", Trait.NEEDS_TYPE);
		add("||", """
				array array -> array | array same -> array | same array -> array | text any -> text | any text -> text
				| bytea bytea -> bytea | json json -> json""");
		add("->", "json text -> json | json int -> json | +text any -> json");
		add("->>", "json text -> text | json int -> text | +text any -> text");
		add("=,<>,<,<=,>,>=,IS,IS NOT", "same same -> bool");
		add("BETWEEN", "same same same -> bool");
		add("IN", "same same* -> bool");
		add("LIKE", "text text text? -> bool | bytea bytea bytea? -> bool");
		add("ILIKE", "text text text? -> bool");
		add("GLOB,MATCH,REGEXP", "any any any? -> bool", Trait.EXTENSION);
		add("AND,OR", "bool bool -> bool");
		add("NOT", "bool -> bool");
		add("ISNULL", "any -> bool");
		add("COLLATE", "text -> text | +any -> first");
	}

	private OperatorTable() {
	}

	private static void add(String operators, String signatures, Trait... traits) {
		SqlFunction function = new SqlFunction(signatures, null, traits);
		for (String operator : operators.split(",")) {
			OPERATORS.put(operator, function);
		}
	}

}
