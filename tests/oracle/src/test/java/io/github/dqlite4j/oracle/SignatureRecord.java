package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * PostgreSQL's answers to each {@link CallForm}. A line has the form, and behind tabs
 * each answer with the operands that give it: {@code IL,LI=int8 9}. An error of a value
 * is {@code ! 22012}. Operands whose types PostgreSQL refuses are left out.
 */
final class SignatureRecord {

	static final Path FILE = Path.of("src", "test", "resources", "signatures.tsv");

	private static final String ASK = """
			create function ask(expression text) returns text language plpgsql as $$
			declare answer text;
			begin
			  execute 'select (select typname from pg_type where oid = pg_typeof(v)) || '' '' || coalesce(v::text, ''null'')'
			    || ' from (select ' || expression || ' as v from sample) as result' into answer;
			  return coalesce(answer, '! 02000');
			exception when others then
			  return case when sqlstate not like '42%' then '! ' || sqlstate end;
			end $$""";

	private SignatureRecord() {
	}

	static List<String> ask(Connection postgreSql) throws SQLException {
		try (Statement statement = postgreSql.createStatement()) {
			statement.execute(ASK);
		}
		List<String> lines = new ArrayList<>();
		try (PreparedStatement query = postgreSql.prepareStatement("select ask(unnest(?))")) {
			for (CallForm form : CallForm.all()) {
				List<String> combinations = form.combinations();
				query.setObject(1, combinations.stream().map(form::sql).toArray(String[]::new));
				Map<String, StringJoiner> answers = new LinkedHashMap<>();
				try (ResultSet rows = query.executeQuery()) {
					for (int i = 0; rows.next(); i++) {
						if (rows.getString(1) != null) {
							answers
								.computeIfAbsent(rows.getString(1),
										(answer) -> new StringJoiner(",", "\t", "=" + printable(answer)))
								.add(combinations.get(i));
						}
					}
				}
				lines.add(form.text()
						+ answers.values().stream().map(StringJoiner::toString).collect(Collectors.joining()));
			}
		}
		return lines;
	}

	static String printable(String answer) {
		return answer.chars()
			.mapToObj((c) -> (c < ' ') ? "^" + c : Character.toString(c))
			.collect(Collectors.joining());
	}

	/**
	 * Return the answers by the form and the letters of the operands.
	 */
	static Map<String, Map<String, String>> read() throws IOException {
		Map<String, Map<String, String>> forms = new HashMap<>();
		for (String line : Files.readAllLines(FILE)) {
			String[] fields = line.split("\t");
			Map<String, String> answers = new HashMap<>();
			for (int i = 1; i < fields.length; i++) {
				String[] sides = fields[i].split("=", 2);
				Stream.of(sides[0].split(",")).forEach((letters) -> answers.put(letters, sides[1]));
			}
			forms.put(fields[0], answers);
		}
		return forms;
	}

}
