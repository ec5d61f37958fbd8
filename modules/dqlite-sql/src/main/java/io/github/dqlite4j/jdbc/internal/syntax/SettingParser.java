package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Parses SET.
 */
final class SettingParser {

	private final Cursor cursor;

	SettingParser(Cursor cursor) {
		this.cursor = cursor;
	}

	/**
	 * Read from behind SET to the end.
	 */
	Definition settings() throws SQLException {
		if (this.cursor.skip("CONSTRAINTS")) {
			return constraints();
		}
		List<Definition.Setting> settings = new ArrayList<>();
		do {
			String name = name();
			int start = this.cursor.start();
			String value = this.cursor.isAtEnd() ? "" : this.cursor.token().name();
			// only these take a list
			while (!this.cursor.isAtEnd()
					&& (!this.cursor.is(0, ',') || name.endsWith("SEARCH_PATH") || name.equals("DATESTYLE"))) {
				this.cursor.skipOne();
			}
			settings.add(new Definition.Setting(name, this.cursor.since(start).text(), value));
		}
		while (this.cursor.skip(','));
		return new Definition.Settings(settings);
	}

	private Definition constraints() throws SQLException {
		List<String> names = new ArrayList<>();
		if (!this.cursor.skip("ALL")) {
			do {
				names.add(this.cursor.identifier().text());
			}
			while (this.cursor.skip(','));
		}
		boolean deferred = this.cursor.skip("DEFERRED");
		if (!deferred && !this.cursor.skip("IMMEDIATE")) {
			throw this.cursor.unexpected("SET CONSTRAINTS");
		}
		this.cursor.expectEnd("SET CONSTRAINTS");
		return new Definition.SetConstraints(names, deferred);
	}

	private String name() {
		this.cursor.skipAny(Set.of("SESSION", "LOCAL"));
		if (this.cursor.skip("TIME", "ZONE")) {
			return "TIMEZONE";
		}
		if (this.cursor.skip("CHARACTER", "SET")) {
			return "CHARSET";
		}
		boolean system = this.cursor.skip('@');
		String name = this.cursor.take().text().substring(system ? 1 : 0);
		if (this.cursor.skip('.')) {
			name = (system ? "" : name + ".") + this.cursor.identifier().text();
		}
		this.cursor.skip(':');
		if (!this.cursor.skip('=')) {
			this.cursor.skip("TO");
		}
		return name.toUpperCase(Locale.ROOT);
	}

}
