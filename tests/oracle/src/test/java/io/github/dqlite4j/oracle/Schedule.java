package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Steps of open transactions with their answers, so that either database can run them
 * without the other. In a file, each schedule begins with {@code == name}, and has these
 * lines. One that begins with a tab continues the previous one.
 * <ul>
 * <li>{@code both: SQL}, {@code ours: SQL} or {@code postgresql: SQL} makes the tables.
 * <li>{@code like: name} has all such lines of an earlier schedule.
 * <li>{@code refused: SQL -> words} is a statement whose error has these words of advice.
 * <li>{@code manual: page -> words} says that a page of the manual has them.
 * <li>{@code A SQL -> answer} is a step of the transaction A, B or C, and
 * {@code A -> answer} what a step that has waited gets. Where the databases differ, the
 * answer is {@code ours // PostgreSQL's}.
 * </ul>
 *
 * @param name what it shows
 * @param lines its lines, without comments
 */
record Schedule(String name, List<String> lines) {

	static final String ARROW = " -> ";

	static List<Schedule> read(String file) throws IOException {
		List<Schedule> schedules = new ArrayList<>();
		for (String line : Files.readString(Path.of("src/test/resources", file)).replaceAll("\n\t+", " ").split("\n")) {
			if (line.startsWith("== ")) {
				schedules.add(new Schedule(line.substring(3), new ArrayList<>()));
			}
			else if (line.startsWith("like: ")) {
				Schedule model = schedules.stream()
					.filter((one) -> line.equals("like: " + one.name))
					.findFirst()
					.orElseThrow();
				model.lines.stream()
					.filter((each) -> each.matches("(both|ours|postgresql): .*"))
					.forEach(schedules.getLast().lines::add);
			}
			else if (!line.isEmpty() && !line.startsWith("#")) {
				assertThat(line).matches("(both|ours|postgresql): .*|((refused|manual):|[ABC]\\b).*" + ARROW + ".*");
				schedules.getLast().lines.add(line);
			}
		}
		return schedules;
	}

	/**
	 * Return what follows the label in the lines with some labels.
	 */
	List<String> labelled(String labels) {
		return this.lines.stream()
			.filter((line) -> line.matches("(" + labels + "): .*"))
			.map((line) -> line.split(": ", 2)[1])
			.toList();
	}

	Subject subject(boolean ours) {
		List<String> schema = ours ? labelled("both|ours")
				: Stream
					.concat(Stream.of("drop schema public cascade", "create schema public"),
							labelled("both|postgresql").stream())
					.toList();
		return new Subject(this.name, schema, List.of(), List.of(), Set.of());
	}

	/**
	 * Take the steps on a database that has the {@link #subject}.
	 */
	void check(Interleaving database, boolean ours) throws Exception {
		database.reset();
		List<String> answers = List.of();
		for (String line : this.lines.stream().filter((each) -> each.matches("[ABC] .*")).toList()) {
			int transaction = line.charAt(0) - 'A';
			int arrow = line.lastIndexOf(ARROW);
			if (arrow > 1) {
				answers = database.step(transaction, line.substring(2, arrow));
			}
			List<String> expected = List.of(line.substring(arrow + ARROW.length()).split(" // "));
			assertThat(answers.get(transaction)).as(line).isEqualTo(ours ? expected.getFirst() : expected.getLast());
		}
	}

	@Override
	public String toString() {
		return this.name;
	}

}
