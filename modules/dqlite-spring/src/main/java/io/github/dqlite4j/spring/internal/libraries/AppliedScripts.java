package io.github.dqlite4j.spring.internal.libraries;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Finds the scripts of libraries that have nothing left to create. Boot runs them at each
 * start, where each statement would wait for the write lock only to do nothing.
 */
public final class AppliedScripts {

	private static final String CLASS_PATH = "classpath:";

	private static final List<String> LIBRARIES = List.of(CLASS_PATH + "org/springframework/",
			CLASS_PATH + "org/quartz/");

	private static final Set<String> BEFORE_NAME = Set.of("create", "unique", "table", "index", "if", "not", "exists");

	private AppliedScripts() {
	}

	/**
	 * Return whether a script is a library's, and only creates tables and indexes that a
	 * dqlite database already has.
	 */
	public static boolean isApplied(String script, DataSource dataSource) {
		if (LIBRARIES.stream().noneMatch(script::startsWith)) {
			return false;
		}
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		if (LibraryDatabase.optionsOf(jdbc) == null) {
			return false;
		}
		List<String> names = jdbc.query("SELECT name FROM sqlite_schema WHERE type IN ('table', 'index')",
				(row, number) -> row.getString(1).toLowerCase(Locale.ROOT));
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
