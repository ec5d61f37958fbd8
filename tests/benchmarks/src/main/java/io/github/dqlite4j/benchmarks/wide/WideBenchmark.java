package io.github.dqlite4j.benchmarks.wide;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;

import io.github.dqlite4j.benchmarks.Arguments;
import io.github.dqlite4j.benchmarks.Side;
import io.github.dqlite4j.benchmarks.wide.WideOptions.Entry;
import io.github.dqlite4j.benchmarks.wide.data.Schema;

/**
 * Runs many kinds of an application's work on dqlite and on PostgreSQL in turns, and
 * compares their times and answers. To add a kind, add it to the list of its group in the
 * package {@code seen}.
 */
public final class WideBenchmark {

	private final WideOptions options;

	private final PrintStream out;

	private final Set<Kind.Api> warm = EnumSet.noneOf(Kind.Api.class);

	private final List<Row> rows = new ArrayList<>();

	WideBenchmark(WideOptions options, PrintStream out) {
		this.options = options;
		this.out = out;
	}

	/**
	 * Run the benchmark. The exit status is 1 if a row has failed, or if two answers
	 * differ.
	 * @param args the options
	 * @throws Exception if a server does not start, or a table can't be filled
	 */
	public static void main(String[] args) throws Exception {
		WideOptions options = Arguments.parseOrExit(WideOptions.USAGE, List.of(args), WideOptions::of);
		// in UTC, no time would have to be converted
		TimeZone.setDefault(TimeZone.getTimeZone("America/Chicago"));
		List<Row> rows = new WideBenchmark(options, System.out).run();
		System.exit(rows.stream().allMatch((row) -> row.problem() == null) ? 0 : 1);
	}

	List<Row> run() throws Exception {
		String script = this.options.script();
		try (Side dqlite = Side.dqlite(this.options.single());
				Side postgresql = (script != null) ? Side.postgresql(this.options.single(), script) : null) {
			for (int size : this.options.sizes()) {
				run((postgresql != null) ? List.of(dqlite, postgresql) : List.of(dqlite), size);
			}
		}
		Summary.print(this.rows, this.out);
		return this.rows;
	}

	private void run(List<Side> sides, int size) throws Exception {
		long start = System.nanoTime();
		Map<Schema, Databases> loaded = new EnumMap<>(Schema.class);
		try {
			for (Entry entry : this.options.entries()) {
				Schema schema = entry.group().schema();
				if (!loaded.containsKey(schema)) {
					loaded.put(schema, new Databases(sides, schema, size));
				}
			}
			for (Entry entry : this.options.entries()) {
				if (this.warm.add(entry.kind().api())) {
					WarmUp.run(entry.kind().api(), of(entry, loaded), this.options.warmUp());
				}
			}
			for (Databases databases : loaded.values()) {
				databases.awaitSettled();
			}
			this.out.printf(Locale.ROOT, "%nWith %,d rows, which were ready after %.0f s:%n%n%s%n", size,
					(System.nanoTime() - start) / 1e9, Row.HEADER);
			for (Entry entry : this.options.entries()) {
				measure(entry, of(entry, loaded), size);
			}
		}
		finally {
			for (Databases databases : loaded.values()) {
				databases.close();
			}
		}
	}

	private static Databases of(Entry entry, Map<Schema, Databases> loaded) {
		return Objects.requireNonNull(loaded.get(entry.group().schema()));
	}

	private void measure(Entry entry, Databases databases, int size) throws Exception {
		Race.Outcome outcome = databases.race(entry.kind()).run(this.options.time());
		Row row = new Row(entry.set(), entry.group(), entry.kind().name(), size, outcome.millis(), outcome.problem());
		this.rows.add(row);
		this.out.println(row.line());
		if (entry.kind().check() != null) {
			databases.awaitSettled();
		}
	}

}
