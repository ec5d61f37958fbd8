package io.github.dqlite4j.tool.sql;

import java.nio.charset.Charset;

import org.jspecify.annotations.Nullable;

/**
 * Settings of the shell.
 */
final class SqlSettings {

	private ResultMode mode = ResultMode.TABLE;

	private boolean headers = true;

	private boolean timer;

	private String nullText = "NULL";

	private @Nullable Charset encoding;

	private boolean mysql;

	private boolean printedSheet;

	/**
	 * Return the encoding of scripts, or {@code null} to recognize it.
	 */
	@Nullable Charset encoding() {
		return this.encoding;
	}

	void encoding(@Nullable Charset value) {
		this.encoding = value;
	}

	/**
	 * Return {@code true} the first time only.
	 */
	boolean isFirstSheet() {
		boolean first = !this.printedSheet;
		this.printedSheet = true;
		return first;
	}

	boolean mysql() {
		return this.mysql;
	}

	void mysql(boolean value) {
		this.mysql = value;
	}

	ResultMode mode() {
		return this.mode;
	}

	void mode(ResultMode value) {
		this.mode = value;
	}

	boolean headers() {
		return this.headers;
	}

	void headers(boolean value) {
		this.headers = value;
	}

	boolean timer() {
		return this.timer;
	}

	void timer(boolean value) {
		this.timer = value;
	}

	String nullText() {
		return this.nullText;
	}

	void nullText(String value) {
		this.nullText = value;
	}

}
