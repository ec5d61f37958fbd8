package io.github.dqlite4j.benchmarks.jmh;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures what translation adds to a cached statement that needs none. Two runs differ
 * by more than that, so the variants take turns in short blocks, and the ratios of their
 * times are printed at the end. The score of JMH is the mean of all variants.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@OperationsPerInvocation(TranslationCost.VARIANTS * TranslationCost.BLOCK)
@Fork(1)
@Warmup(iterations = 6, time = 1)
@Measurement(iterations = 9, time = 1)
public class TranslationCost {

	static final int VARIANTS = 3;

	static final int BLOCK = 50;

	private static final String SELECT = "SELECT stock, name FROM item WHERE id = ?";

	private static final String INSERT = "INSERT INTO sale (id, item, name) VALUES (?, ?, ?)";

	private final List<Variant> variants = new ArrayList<>();

	private final List<Variant> order = new ArrayList<>();

	private int operation;

	/**
	 * Open a connection for each variant. The second verbatim one shows the noise.
	 * @param node the node
	 * @throws SQLException if a statement failed
	 */
	@Setup(Level.Trial)
	public void connect(InProcessNode node) throws SQLException {
		try (Statement statement = node.connection().createStatement()) {
			statement.execute("CREATE TABLE sale (id BIGINT PRIMARY KEY, item INTEGER, name VARCHAR(50))");
		}
		this.variants.add(new Variant("verbatim", node.connect(""), true));
		this.variants.add(new Variant("verbatim again", node.connect(""), true));
		this.variants.add(new Variant("translated", node.connect(""), false));
		this.order.addAll(this.variants);
	}

	/**
	 * Reads rows by their key, and prepares the statement each time, as frameworks do.
	 * @return a number that depends on the rows
	 * @throws SQLException if a statement failed
	 */
	@Benchmark
	public long pointSelect() throws SQLException {
		long sum = 0;
		Collections.shuffle(this.order);
		for (Variant variant : this.order) {
			long start = System.nanoTime();
			for (int i = 0; i < BLOCK; i++) {
				try (PreparedStatement select = variant.connection.prepareStatement(variant.select)) {
					select.setLong(1, 1 + this.operation++ % InProcessNode.ROWS);
					try (ResultSet item = select.executeQuery()) {
						item.next();
						sum += item.getLong(1) + item.getString(2).length();
					}
				}
			}
			variant.nanos += System.nanoTime() - start;
		}
		return sum;
	}

	/**
	 * Inserts rows in a transaction that is rolled back, because the disk would hide the
	 * difference.
	 * @throws SQLException if a statement failed
	 */
	@Benchmark
	public void insert() throws SQLException {
		Collections.shuffle(this.order);
		for (Variant variant : this.order) {
			variant.connection.setAutoCommit(false);
			long start = System.nanoTime();
			for (int i = 0; i < BLOCK; i++) {
				try (PreparedStatement insert = variant.connection.prepareStatement(variant.insert)) {
					insert.setLong(1, i);
					insert.setInt(2, i);
					insert.setString(3, "what was sold, in short");
					insert.executeUpdate();
				}
			}
			variant.nanos += System.nanoTime() - start;
			variant.connection.rollback();
		}
	}

	/**
	 * Keep the ratios of an iteration, unless it was a warm-up.
	 * @param iteration the iteration
	 */
	@TearDown(Level.Iteration)
	public void keepRatios(IterationParams iteration) {
		double verbatim = this.variants.get(0).nanos;
		for (Variant variant : this.variants) {
			if (iteration.getType() == IterationType.MEASUREMENT) {
				variant.ratios.add(variant.nanos / verbatim);
			}
			variant.nanos = 0;
		}
	}

	/**
	 * Print the median, the minimum and the maximum of the ratios.
	 * @throws SQLException if a connection can't be closed
	 */
	@TearDown(Level.Trial)
	public void report() throws SQLException {
		print(System.out);
		for (Variant variant : this.variants) {
			variant.connection.close();
		}
	}

	private void print(PrintStream out) {
		for (Variant variant : this.variants.subList(1, VARIANTS)) {
			List<Double> ratios = variant.ratios.stream().sorted().toList();
			out.printf(Locale.ROOT, "%ntime of %s / verbatim: %.3f (%.3f to %.3f)", variant.name,
					ratios.get(ratios.size() / 2), ratios.get(0), ratios.get(ratios.size() - 1));
		}
		out.println();
	}

	private static final class Variant {

		private final String name;

		private final Connection connection;

		private final String select;

		private final String insert;

		private final List<Double> ratios = new ArrayList<>();

		private long nanos;

		Variant(String name, Connection connection, boolean verbatim) {
			this.name = name;
			this.connection = connection;
			this.select = verbatim ? SqlParser.verbatim(SELECT) : SELECT;
			this.insert = verbatim ? SqlParser.verbatim(INSERT) : INSERT;
		}

	}

}
