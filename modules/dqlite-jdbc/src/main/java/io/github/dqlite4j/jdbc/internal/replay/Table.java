package io.github.dqlite4j.jdbc.internal.replay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * A table that a transaction changes. The image of a row is a list of SQL literals, which
 * keep each value exactly, also text that is not valid UTF-8.
 *
 * @param id the name
 * @param rowid what the rowid is
 * @param columns the columns of an image: the rowid first, and none that is generated
 * @param key the positions of the columns that identify a row
 * @param varying the positions of the columns whose default depends on the clock or
 * chance
 * @param indexes the indexes
 */
public record Table(Name id, Rowid rowid, List<String> columns, List<Integer> key, Set<Integer> varying,
		List<Index> indexes) {

	/**
	 * The most operands of one operator, to stay below the engine's limit on the depth of
	 * an expression.
	 */
	private static final int OPERANDS = 40;

	/**
	 * Read the definition of a table.
	 * @param rowidSeen whether the application may know rowids that are not a column
	 */
	public static Table read(Name id, boolean rowidSeen, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		String arguments = "(" + Quoting.literal(id.name()) + ", '" + id.schema() + "')";
		List<List<String>> declared = exchanges
			.rows("SELECT name, dflt_value, pk, hidden FROM pragma_table_xinfo" + arguments);
		List<List<String>> indexed = exchanges
			.rows("SELECT l.name, l.\"unique\", l.origin, i.name, i.coll FROM " + "pragma_index_list" + arguments
					+ " l, pragma_index_xinfo(l.name, '" + id.schema() + "') i WHERE i.key ORDER BY l.seq, i.seqno");
		String definition = String.join("", exchanges.column(ObjectQueries.tableDefinition(id.schema(), id.name())));
		List<String> primary = declared.stream()
			.filter((row) -> !row.get(2).equals("0"))
			.map((row) -> row.get(0))
			.toList();
		boolean alias = primary.size() == 1 && indexed.stream().noneMatch((row) -> row.get(2).equals("pk"));
		Rowid rowid = rowid(definition, alias, rowidSeen);
		List<String> columns = new ArrayList<>();
		if (rowid != Rowid.NONE) {
			columns.add(alias ? primary.get(0) : nameOfRowid(id, declared));
		}
		Set<Integer> varying = new HashSet<>();
		for (List<String> column : declared) {
			if (column.get(3).equals("0") && !columns.contains(column.get(0))) {
				if (Footprint.VARYING_FUNCTION.matcher(column.get(1)).find()) {
					varying.add(columns.size());
				}
				columns.add(column.get(0));
			}
		}
		List<Integer> key = (rowid != Rowid.NONE) ? List.of(0) : primary.stream().map(columns::indexOf).toList();
		return new Table(id, rowid, columns, key, varying, indexes(indexed));
	}

	private static Rowid rowid(String definition, boolean alias, boolean seen) {
		TableDefinition table = TableDefinition.parse(definition);
		if (table.withoutRowid()) {
			return Rowid.NONE;
		}
		if (table.hasCounter()) {
			return Rowid.COUNTED;
		}
		return (alias || seen) ? Rowid.KEY : Rowid.UNSEEN;
	}

	private static String nameOfRowid(Name id, List<List<String>> declared) throws NotRepeatableException {
		return Stream.of("rowid", "_rowid_", "oid")
			.filter((name) -> declared.stream().noneMatch((column) -> column.get(0).equalsIgnoreCase(name)))
			.findFirst()
			.orElseThrow(() -> new NotRepeatableException("the columns of " + id.name() + " hide its rowid"));
	}

	private static List<Index> indexes(List<List<String>> rows) {
		Map<String, Index> indexes = new LinkedHashMap<>();
		for (List<String> row : rows) {
			Index index = indexes.computeIfAbsent(row.get(0),
					(name) -> new Index(row.get(1).equals("1"), new ArrayList<>(), new ArrayList<>()));
			index.columns().add(row.get(3));
			index.collations().add(row.get(4));
		}
		return List.copyOf(indexes.values());
	}

	public String quoted() {
		return this.id.schema() + "." + Quoting.name(this.id.name());
	}

	public String column(int position) {
		return Quoting.name(this.columns.get(position));
	}

	/**
	 * Return the positions of the columns that the application can see.
	 */
	public List<Integer> visible() {
		return IntStream.range((this.rowid == Rowid.UNSEEN) ? 1 : 0, this.columns.size()).boxed().toList();
	}

	public List<String> visible(List<String> image) {
		return (this.rowid == Rowid.UNSEEN && !image.isEmpty()) ? image.subList(1, image.size()) : image;
	}

	public List<String> keyOf(List<String> image) {
		return this.key.stream().map(image::get).toList();
	}

	/**
	 * Return the expression for the image of a row, whose literals have no commas and are
	 * separated by them.
	 */
	public String image(String row) {
		return image(row, IntStream.range(0, this.columns.size()).boxed().toList());
	}

	public String image(String row, List<Integer> positions) {
		List<String> groups = new ArrayList<>();
		for (int i = 0; i < positions.size(); i += OPERANDS) {
			groups.add(positions.subList(i, Math.min(i + OPERANDS, positions.size()))
				.stream()
				.map((position) -> "iif(typeof(%1$s) = 'text', 'CAST(x''' || hex(%1$s) || ''' AS TEXT)', quote(%1$s))"
					.formatted(row + "." + column(position)))
				.collect(Collectors.joining(" || ',' || ", "(", ")")));
		}
		return String.join(" || ',' || ", groups);
	}

	public static List<String> parse(String image) {
		return image.isEmpty() ? List.of() : List.of(image.split(","));
	}

	/**
	 * The name of a table.
	 *
	 * @param schema {@code main} or {@code temp}
	 * @param name the name without quotes
	 */
	public record Name(String schema, String name) {

	}

	/**
	 * An index.
	 *
	 * @param unique whether it is unique
	 * @param columns the names of its columns; empty for an expression
	 * @param collations the collation of each column
	 */
	public record Index(boolean unique, List<String> columns, List<String> collations) {

	}

	/**
	 * What the rowid of a table is to the application.
	 */
	public enum Rowid {

		/**
		 * The table has none.
		 */
		NONE,

		/**
		 * It is not a column, and the application has not asked for it.
		 */
		UNSEEN,

		/**
		 * It is a key, and the next one follows the highest in the table.
		 */
		KEY,

		/**
		 * It is a key, and the next one comes from a counter (AUTOINCREMENT).
		 */
		COUNTED

	}

}
