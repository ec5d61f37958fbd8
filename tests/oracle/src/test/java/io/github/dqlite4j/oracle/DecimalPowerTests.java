package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares roots, powers and logarithms of random decimals with those of PostgreSQL, to
 * the last digit. Without it, they must be close to those of doubles.
 */
@Tag("slow")
class DecimalPowerTests {

	private static final int CASES = Math.min(Integer.getInteger("oracle.cases", 100), 20_000);

	@RegisterExtension
	static final ThreeDatabases databases = new ThreeDatabases("");

	private final Random random = new Random(Long.getLong("dqlite.test.seed", 1));

	@Test
	void haveAllDigits() {
		for (int i = 0; i < CASES; i++) {
			BigDecimal x = decimal(30);
			BigDecimal y = decimal(2);
			double a = x.doubleValue();
			double b = y.doubleValue();
			check("sqrt(?)", Math.sqrt(a), x);
			check("ln(?)", Math.log(a), x);
			check("exp(?)", Math.exp(b), y);
			check("log(?, ?)", Math.log(a) / Math.log(b), y, x);
			if (Math.abs(b * Math.log10(Math.abs(a))) < 300) {
				check("power(?, ?)", Math.pow(a, b), x, y);
			}
		}
	}

	/**
	 * Return a number that is mostly positive, and sometimes whole or close to 1.
	 */
	private BigDecimal decimal(int mostWholeDigits) {
		int scale = (this.random.nextInt(4) == 0) ? 0 : this.random.nextInt(25);
		int digits = 1 + this.random.nextInt(Math.max(scale + this.random.nextInt(mostWholeDigits + 1), 1));
		BigDecimal number = new BigDecimal(new BigInteger(200, this.random).mod(BigInteger.TEN.pow(digits)), scale);
		return switch (this.random.nextInt(8)) {
			case 0 -> number.negate();
			case 1, 2 -> number.add(BigDecimal.ONE);
			default -> number;
		};
	}

	private static void check(String call, double near, Object... arguments) {
		String expected = answer(databases.reference(), call, arguments);
		for (Connection connection : databases.ours()) {
			assertThat(answer(connection, call, arguments)).as("%s of %s", call, List.of(arguments))
				.isEqualTo(expected);
		}
		// a double has lost the digits of an argument that is close to 1
		if (!expected.startsWith("!") && Double.isFinite(near) && !call.startsWith("log")) {
			assertThat(Math.abs(Double.parseDouble(expected) - near)).as("%s of %s", call, List.of(arguments))
				.isLessThan(1e-11 * Math.max(Math.abs(near), 1));
		}
	}

	private static String answer(Connection connection, String call, Object... arguments) {
		try {
			return ThreeDatabases.column(connection, "select " + call, arguments).getFirst();
		}
		catch (SQLException ex) {
			return "!" + ex.getSQLState();
		}
	}

}
