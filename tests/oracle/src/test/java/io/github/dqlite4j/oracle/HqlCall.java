package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A query that calls a function of HQL, generated from {@code hql-functions.txt}.
 *
 * @param function the name under which the function is registered
 * @param hql the query
 * @param onPostgreSql the query with the same meaning on PostgreSQL, usually the same one
 */
record HqlCall(String function, String hql, String onPostgreSql) {

	private static final Pattern CHOICE = Pattern.compile("\\[([^\\[\\]]*\\|[^\\[\\]]*)]");

	private static final List<String> OF_ROWS = List.of("select %s from Card order by id");

	private static final List<String> OF_GROUPS = List.of("select %s from Card group by lane order by lane",
			"select %s from Card where id < 0", "select %s filter (where id > 1) from Card",
			"select %s over (partition by lane) from Card order by id");

	static List<HqlCall> all() throws IOException {
		List<HqlCall> calls = new ArrayList<>();
		List<String> queries = OF_ROWS;
		for (String line : Files.readAllLines(Path.of("src", "test", "resources", "hql-functions.txt"))) {
			if (line.equals("## aggregates")) {
				queries = OF_GROUPS;
			}
			else if (!line.isBlank() && !line.startsWith("#")) {
				String[] cells = line.split(" ; ");
				for (String name : cells[0].split(" ")) {
					for (String query : queries) {
						new HqlCall(name, query.formatted(cells[1].replace("@", name)),
								query.formatted(cells[cells.length - 1].replace("@", name)))
							.choices(1)
							.forEach(calls::add);
					}
				}
			}
		}
		return calls;
	}

	private Stream<HqlCall> choices(int position) {
		Matcher choice = CHOICE.matcher(this.hql);
		if (!choice.find()) {
			return Stream.of(this);
		}
		return Stream.of(choice.group(1).split("\\|")).flatMap((each) -> {
			String chosen = this.hql.substring(0, choice.start()) + each + this.hql.substring(choice.end());
			return new HqlCall(this.function, chosen,
					this.onPostgreSql.equals(this.hql) ? chosen : this.onPostgreSql.replace("§" + position, each))
				.choices(position + 1);
		});
	}

}
