package io.github.dqlite4j.spring.internal.libraries;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import javax.sql.DataSource;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

/**
 * Finds the scripts of libraries that have nothing left to create. Boot runs them at each
 * start, where each statement would wait for the write lock only to do nothing.
 */
public final class AppliedScripts {

	private static final String CLASS_PATH = "classpath:";

	private static final List<String> LIBRARIES = List.of(CLASS_PATH + "org/springframework/",
			CLASS_PATH + "org/quartz/");

	private static final Set<String> BEFORE_NAME = Set.of("create", "unique", "table", "index", "sequence", "if", "not",
			"exists");

	private AppliedScripts() {
	}

	/**
	 * Return whether a script is a library's, and only creates tables, indexes and
	 * sequences that a dqlite database already has.
	 */
	public static boolean isApplied(String script, DataSource dataSource) {
		if (LIBRARIES.stream().noneMatch(script::startsWith)) {
			return false;
		}
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		ConnectionOptions options = LibraryDatabase.optionsOf(jdbc);
		if (options == null) {
			return false;
		}
		RowMapper<String> name = (row, number) -> row.getString(1).toLowerCase(Locale.ROOT);
		List<String> names = new ArrayList<>(
				jdbc.query("SELECT name FROM sqlite_schema WHERE type IN ('table', 'index')", name));
		if (!options.verbatim()) {
			names.addAll(jdbc.query(
					"SELECT sequence_name FROM information_schema.sequences WHERE sequence_schema = current_schema()",
					name));
		}
		try {
			String text = new ClassPathResource(script.substring(CLASS_PATH.length()))
				.getContentAsString(StandardCharsets.UTF_8);
			return SqlParser.split(text).stream().allMatch((statement) -> createsOneOf(names, statement));
		}
		catch (IOException ex) {
			// Boot reports that, or resolves a pattern
			return false;
		}
	}

	private static boolean createsOneOf(List<String> names, String statement) {
		List<String> words = SqlTokens.all(statement)
			.stream()
			.map((token) -> token.name().toLowerCase(Locale.ROOT))
			.toList();
		return words.indexOf("create") == 0
				&& words.stream().dropWhile(BEFORE_NAME::contains).findFirst().filter(names::contains).isPresent();
	}

}
