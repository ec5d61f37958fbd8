package io.github.dqlite4j.tool.sql;

import java.nio.charset.Charset;
import java.util.Locale;

import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The statement {@code SET client_encoding}, with which a script says what it is written
 * in. The tool decodes the script, so the statement is not for the driver.
 */
final class ClientEncoding {

	private ClientEncoding() {
	}

	/**
	 * Return whether a statement only names the encoding in which its script is read.
	 * @throws IllegalArgumentException if it names another one, since the texts of the
	 * script would be stored with wrong characters
	 */
	static boolean confirms(String sql, Charset actual) {
		SqlTokens tokens = new SqlTokens(sql);
		if (!tokens.skip("SET", "CLIENT_ENCODING") || !tokens.skip('=') && !tokens.skip("TO")) {
			return false;
		}
		String name = tokens.takeName().toUpperCase(Locale.ROOT);
		if (name.equals("SQL_ASCII")) {
			// such a database does not know its encoding
			return true;
		}
		String inJava = name.replaceFirst("^WIN(?=\\d)", "windows-")
			.replace("ISO_", "ISO")
			.replaceFirst("^KOI8(?=\\w)", "KOI8-");
		if (!inJava.matches("[A-Za-z][\\w-]*") || inJava.equals("DEFAULT") || !Charset.isSupported(inJava)) {
			return false;
		}
		Charset declared = Charset.forName(inJava);
		// PowerShell saves the UTF-8 of pg_dump as UTF-16
		if (!declared.equals(actual) && !(isUnicode(declared) && isUnicode(actual))) {
			throw new IllegalArgumentException("the script says that it is in " + name + ", but it is read as " + actual
					+ ". Use --encoding " + declared + ", or if the file was converted, remove this statement");
		}
		return true;
	}

	private static boolean isUnicode(Charset charset) {
		return charset.name().startsWith("UTF-");
	}

}
