package io.github.dqlite4j.tool.sql;

/**
 * Output formats for results.
 */
enum ResultMode {

	/**
	 * Aligned columns.
	 */
	TABLE(new TablePrinter()),

	/**
	 * Comma-separated values as in RFC 4180.
	 */
	CSV(new CsvPrinter()),

	/**
	 * A JSON array of objects.
	 */
	JSON(new JsonPrinter()),

	/**
	 * One value per line, for wide rows.
	 */
	LINE(new LinePrinter()),

	/**
	 * Comma-separated values in which a spreadsheet keeps text as text.
	 */
	SPREADSHEET(new SpreadsheetPrinter());

	private final ResultPrinter printer;

	ResultMode(ResultPrinter printer) {
		this.printer = printer;
	}

	ResultPrinter printer() {
		return this.printer;
	}

}
