package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The version of the driver or the engine, such as 3.46.1.
 *
 * @param text the full version
 */
record ProductVersion(String text) {

	static final ProductVersion DRIVER = new ProductVersion(load());

	private static String load() {
		Properties properties = new Properties();
		try (InputStream stream = ProductVersion.class.getResourceAsStream("driver.properties")) {
			properties.load(stream);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return properties.getProperty("version");
	}

	int major() {
		return number(0);
	}

	int minor() {
		return number(1);
	}

	private int number(int index) {
		return Integer.parseInt(this.text.split("[.-]")[index]);
	}

}
