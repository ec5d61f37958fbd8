package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The scalar SQL functions that are written only in Java. The engine calls them through a
 * bridge, and the development node and the tool register them with their SQLite.
 * <p>
 * An index may store their answers. So an answer depends only on the arguments, never on
 * a table of the JDK (Unicode, zones, locales), and another answer needs another name.
 * They run on several threads at once, and can't be interrupted.
 */
public final class JavaFunctions {

	private static final List<JavaFunction> all = table();

	private JavaFunctions() {
	}

	private static List<JavaFunction> table() {
		List<JavaFunction> table = new ArrayList<>();
		table.add(new JavaFunction("dqlite_order_key", 1, (x) -> UnicodeCollation.key(x.text(0))));
		table.add(new JavaFunction("dqlite_jsonb", 2, 1, (x) -> JsonbText.of(x.value(0), x.textOrNull(1))));
		table.add(new JavaFunction("dqlite_json_unique", 2, 1,
				(x) -> JsonbText.withUniqueKeys(x.value(0), x.textOrNull(1))));
		table.add(new JavaFunction("dqlite_json_text", 1, (x) -> JsonSyntax.asText(x.text(0))));
		table.add(new JavaFunction("dqlite_real", 2, 1, (x) -> Floats.real(x.value(0), x.textOrNull(1))));
		table.add(new JavaFunction("dqlite_real_decimal", 1, (x) -> Floats.decimal(x.value(0))));
		table.add(new JavaFunction("dqlite_real_text", 1, (x) -> Floats.textIfNumber(x.value(0), true)));
		table.add(new JavaFunction("dqlite_double_text", 1, (x) -> Floats.textIfNumber(x.value(0), false)));
		table.add(new JavaFunction("dqlite_inet", 2, 1, (x) -> NetworkAddress.inet(x.value(0), x.textOrNull(1))));
		table.add(new JavaFunction("dqlite_cidr", 2, 1, (x) -> NetworkAddress.cidr(x.value(0), x.textOrNull(1))));
		table.add(new JavaFunction("dqlite_macaddr", 2, 1, (x) -> NetworkAddress.mac(x.value(0), x.textOrNull(1))));
		table.add(new JavaFunction("dqlite_respell", 2, (x) -> Cases.respell(x.text(0), x.text(1))));
		table.add(new JavaFunction("dqlite_sqrt", 2, (x) -> DecimalPowers.sqrt(decimal(x, 0)).toPlainString()));
		table.add(new JavaFunction("dqlite_exp", 2, (x) -> DecimalPowers.exp(decimal(x, 0)).toPlainString()));
		table.add(new JavaFunction("dqlite_ln", 2, (x) -> DecimalPowers.ln(decimal(x, 0)).toPlainString()));
		table.add(new JavaFunction("dqlite_log", 4,
				(x) -> DecimalPowers.log(decimal(x, 0), decimal(x, 2)).toPlainString()));
		table.add(new JavaFunction("dqlite_power", 4,
				(x) -> DecimalPowers.power(decimal(x, 0), decimal(x, 2)).toPlainString()));
		return List.copyOf(table);
	}

	/**
	 * Read a number, and its least scale behind it.
	 */
	private static BigDecimal decimal(JavaFunction.Arguments arguments, int index) throws SQLException {
		return Decimals.scaled(arguments.value(index), arguments.integer(index + 1));
	}

	/**
	 * Return the functions.
	 */
	public static List<JavaFunction> all() {
		return all;
	}

}
