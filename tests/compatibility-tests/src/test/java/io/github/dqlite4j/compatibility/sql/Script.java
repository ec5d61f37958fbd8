package io.github.dqlite4j.compatibility.sql;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The statements that one database got. In a file, a script and each of its steps are a
 * line of fields with tabs between them.
 *
 * @param test the test that ran the first statement
 * @param options those of the URL, such as {@code strict=true}
 * @param steps the statements in their order
 */
record Script(String test, String options, List<Step> steps) {

	static List<Script> read(Path file) throws IOException {
		List<Script> scripts = new ArrayList<>();
		try (BufferedReader in = new BufferedReader(
				new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
			for (String line = in.readLine(); line != null; line = in.readLine()) {
				List<String> fields = Arrays.stream(line.split("\t", -1)).map(String::translateEscapes).toList();
				if (fields.get(0).equals("#")) {
					scripts.add(new Script(fields.get(1), fields.get(2), new ArrayList<>()));
				}
				else {
					scripts.get(scripts.size() - 1).steps
						.add(new Step(Kind.valueOf(fields.get(0)), fields.get(1), fields.subList(2, fields.size())));
				}
			}
		}
		return scripts;
	}

	static void write(Collection<Script> scripts, Path file) throws IOException {
		try (Writer out = new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)),
				StandardCharsets.UTF_8)) {
			for (Script script : scripts) {
				out.write(line(Stream.of("#", script.test, script.options)));
				for (Step step : script.steps) {
					out.write(line(Stream.concat(Stream.of(step.kind.name(), step.sql), step.bindings.stream())));
				}
			}
		}
	}

	private static String line(Stream<String> fields) {
		return fields.map(Script::escape).collect(Collectors.joining("\t", "", "\n"));
	}

	static String escape(String text) {
		return text.replace("\\", "\\\\")
			.replace("\t", "\\t")
			.replace("\n", "\\n")
			.replace("\r", "\\r")
			.replace("\0", "\\000");
	}

	enum Kind {

		PLAIN, PREPARED, BEGIN, COMMIT, ROLLBACK

	}

	/**
	 * A statement, or a boundary of a transaction.
	 *
	 * @param kind how it is run
	 * @param sql empty for a boundary
	 * @param bindings the parameters, as {@link Bindings} writes them
	 */
	record Step(Kind kind, String sql, List<String> bindings) {

	}

}
