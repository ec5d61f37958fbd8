package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.util.regex.Pattern;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Keeps the data source in the applications of this module's tests where they run with
 * all optional dependencies, as in an IDE.
 */
class BlockingApplications implements AutoConfigurationImportFilter {

	private static final Pattern UNWANTED = Pattern.compile("\\.(r2dbc|boot\\.liquibase)\\.");

	@Override
	public boolean[] match(String[] names, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[names.length];
		for (int i = 0; i < names.length; i++) {
			matches[i] = names[i] == null || !UNWANTED.matcher(names[i]).find();
		}
		return matches;
	}

}
