package io.github.dqlite4j.sequence;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.sequence.Sequences.next;
import static io.github.dqlite4j.testing.Sql.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the bounds of sequences, and for CYCLE.
 */
@Tag("slow")
class SequenceBoundsTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static final AtomicInteger databases = new AtomicInteger();

	private static String cluster = "";

	private Connection connection;

	@BeforeAll
	static void startNode() {
		cluster = "jdbc:dqlite://" + nodes.single().address() + "/bounds";
	}

	@BeforeEach
	void connect() throws SQLException {
		this.connection = DriverManager.getConnection(cluster + databases.incrementAndGet());
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.connection.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			minvalue 1000; 1000 1001
			increment by -1; -1 -2
			increment by -1 maxvalue 7; 7 6
			maxvalue 2; 1 2 end end
			increment -2 minvalue -6; -1 -3 -5 end
			start with 2 maxvalue 3 cycle; 2 3 1 2
			increment -1 minvalue -2 cycle; -1 -2 -1
			start 0 maxvalue 1 cycle; 0 1 0
			as smallint start 32767; 32767 end
			as integer increment -1 start -2147483648; -2147483648 end
			start with 9223372036854775806; 9223372036854775806 9223372036854775807 end
			increment 9223372036854775807 minvalue -9223372036854775808; -9223372036854775808 -1 9223372036854775806 end
			start with 0; 0 1
			start with 1 increment by -1; 1 0 -1
			maxvalue 3 restart after 2; 3 end
			maxvalue 3 restart after 3; end""")
	void countsAsDefined(String options, String values) throws SQLException {
		execute(this.connection, "create sequence s " + options);
		assertValues(values);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			maxvalue 3; 4 end; maxvalue 4
			maxvalue 3; 4 5; no maxvalue
			maxvalue 3; 1 2; cycle
			maxvalue 3; 0 1; restart with 0
			maxvalue 3 cycle; end; no cycle
			minvalue 1; 2 1 end; increment by -1
			no minvalue; 2 1 0; increment by -1
			maxvalue 3; 2 1 3; increment by -1 cycle
			maxvalue 3; 2 1 0; increment by -1 no minvalue cycle
			no maxvalue; 1 2 1; maxvalue 2 cycle
			no maxvalue; 100 101; minvalue 100 start 100
			no maxvalue; 32767 end; as smallint restart 32767
			as smallint; 32767 32768; as bigint restart 32767""")
	void continuesAsAltered(String options, String values, String change) throws SQLException {
		execute(this.connection, "create sequence s " + options);
		assertValues("1 2 3");
		execute(this.connection, "alter sequence s " + change);
		assertValues(values);
	}

	@ParameterizedTest
	@ValueSource(strings = { "create sequence t minvalue 1 start 0", "create sequence t as smallint start 40000",
			"create sequence t minvalue 5 maxvalue 4", "alter sequence s restart with -1",
			"alter sequence s restart with 2147483648", "alter sequence s minvalue 1", "alter sequence s maxvalue 1",
			"alter sequence s restart after 2147483648" })
	void rejectsValuesOutsideTheBounds(String sql) throws SQLException {
		execute(this.connection, "create sequence s as integer minvalue 0");
		assertValues("0 1 2");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(this.connection, sql))
			.withMessageContaining("MAXVALUE")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23514"));
		assertValues("3");
	}

	@Test
	void namesTheBoundAtTheEnd() throws SQLException {
		execute(this.connection, "create sequence s increment -1 minvalue -1");
		assertValues("-1");
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> next(this.connection, "s"))
			.withMessageContainingAll("\"s\"", "minimum of -1", "ALTER SEQUENCE");
	}

	@ParameterizedTest
	@CsvSource({ "2, 0, end", "2, 1, 1 2 1", "5, 0, 6 7", "5, 1, 1 2 1" })
	void readsBoundsThatAnEarlierReleaseStoredAndALaterOneIgnored(int taken, int cycles, String values)
			throws SQLException {
		execute(this.connection, "create sequence s");
		next(this.connection, "s", taken);
		execute(this.connection, "update dqlite_sequence set minimum_value = 1, maximum_value = 2, cycles = " + cycles,
				"alter sequence s increment by 1");
		assertValues(values);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void behavesLikeTheModel(long seed) throws SQLException {
		Random random = new Random(seed);
		for (long minimum : List.of(Long.MIN_VALUE, -4L, Long.MAX_VALUE - 9)) {
			Model model = new Model(minimum, minimum + 1 + random.nextInt(9));
			execute(this.connection, "drop sequence if exists s",
					"create sequence s minvalue " + model.minimum + " maxvalue " + model.maximum);
			StringBuilder history = new StringBuilder();
			for (int step = 0; step < 40; step++) {
				if (random.nextInt(3) == 0) {
					String change = model.change(random);
					history.append(change).append("; ");
					execute(this.connection, "alter sequence s " + change);
				}
				String expected = model.next();
				assertThat(take()).as("from %d to %d after %s", model.minimum, model.maximum, history)
					.isEqualTo(expected);
				history.append(expected).append("; ");
			}
		}
	}

	private void assertValues(String values) {
		String[] expected = values.split(" ");
		assertThat(Stream.generate(this::take).limit(expected.length)).containsExactly(expected);
	}

	private String take() {
		try {
			return Long.toString(next(this.connection, "s"));
		}
		catch (SQLException ex) {
			return "2200H".equals(ex.getSQLState()) ? "end" : ex.toString();
		}
	}

	/**
	 * A sequence that calculates without overflow.
	 */
	private static final class Model {

		private static final long[] INCREMENTS = { 1, -1, 2, -3, 7, Long.MAX_VALUE, Long.MIN_VALUE };

		private final long minimum;

		private final long maximum;

		private long increment = 1;

		private boolean cycles;

		private long value;

		private boolean taken;

		Model(long minimum, long maximum) {
			this.minimum = minimum;
			this.maximum = maximum;
			this.value = minimum;
		}

		String change(Random random) {
			int kind = random.nextInt(3);
			if (kind == 0) {
				this.increment = INCREMENTS[random.nextInt(INCREMENTS.length)];
				return "increment by " + this.increment;
			}
			if (kind == 1) {
				this.cycles = !this.cycles;
				return this.cycles ? "cycle" : "no cycle";
			}
			this.value = this.minimum + random.nextLong(this.maximum - this.minimum + 1);
			this.taken = random.nextBoolean();
			return (this.taken ? "restart after " : "restart with ") + this.value;
		}

		String next() {
			if (this.taken) {
				BigInteger next = BigInteger.valueOf(this.value).add(BigInteger.valueOf(this.increment));
				if (next.bitLength() < Long.SIZE && next.longValue() >= this.minimum
						&& next.longValue() <= this.maximum) {
					this.value = next.longValue();
				}
				else if (this.cycles) {
					this.value = (this.increment > 0) ? this.minimum : this.maximum;
				}
				else {
					return "end";
				}
			}
			this.taken = true;
			return Long.toString(this.value);
		}

	}

}
