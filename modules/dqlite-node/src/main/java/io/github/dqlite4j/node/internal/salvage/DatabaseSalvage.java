package io.github.dqlite4j.node.internal.salvage;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.node.internal.databases.DamagedDatabases.Database;
import io.github.dqlite4j.node.internal.raft.PagedSeed;
import io.github.dqlite4j.node.internal.salvage.DatabaseWriter.TreeWriter;
import io.github.dqlite4j.node.internal.salvage.Outcome.Loss;
import io.github.dqlite4j.node.internal.salvage.Records.Value;
import io.github.dqlite4j.node.internal.salvage.TreePage.Cell;

/**
 * Copies the rows that a damaged database still has into a new one. They are copied as
 * bytes, so no trigger, default or conversion changes them.
 * <p>
 * An orphan goes to a table only if no other tree can have had it, and if it is certain
 * not to be a free page. Otherwise its rows go to a new table {@code lost_and_found}. The
 * indexes of a table with any damage are left empty, for {@link Completion}.
 */
public final class DatabaseSalvage {

	private static final String LOST_AND_FOUND = "lost_and_found";

	private static final int MOST_COLUMNS = 2000;

	private final Database database;

	private final Survey survey;

	private final Charset encoding;

	private final Outcome outcome;

	private final List<Definition> definitions = new ArrayList<>();

	private final Map<Definition, Tree> trees = new LinkedHashMap<>();

	private final List<Tree> strays = new ArrayList<>();

	private final Tree schema;

	private DatabaseSalvage(String name, Database database, boolean usesGuesses) throws IOException {
		this.database = database;
		this.survey = new Survey(database, usesGuesses);
		this.encoding = this.survey.header().encoding();
		this.outcome = new Outcome(name);
		this.schema = this.survey.walk(1, true);
	}

	/**
	 * Add a database to a new data directory. One without damage keeps its pages.
	 * @param usesGuesses whether to use guessed pages, or count them as lost
	 */
	public static Outcome copy(String name, Database database, boolean usesGuesses, PagedSeed seed) throws IOException {
		if (!database.isDamaged()) {
			for (int number = 1; number <= database.size(); number++) {
				seed.write(number, Objects.requireNonNull(database.read(number)));
			}
			seed.endDatabase(name, database.size());
			return new Outcome(name);
		}
		DatabaseSalvage salvage = new DatabaseSalvage(name, database, usesGuesses);
		salvage.findSchemaLeaves();
		salvage.walkDefinitions();
		salvage.placeOrphans();
		salvage.write(name, new DatabaseWriter(seed));
		return salvage.outcome;
	}

	/**
	 * The orphans of the schema are needed before those of other trees can be told. They
	 * are recognized by their rows.
	 */
	private void findSchemaLeaves() throws IOException {
		boolean hasOrphans = this.schema.mayHaveOrphans();
		for (int number = 2; hasOrphans && number <= this.database.size(); number++) {
			TreePage page = this.survey.unusedPage(number);
			if (page != null && page.isLeaf() && page.hasRowIds() && !page.cells().isEmpty()
					&& page.cells().stream().allMatch(this::beginsAsDefinition)) {
				Tree leaf = this.survey.walk(number, true);
				if (this.schema.gapsFor(leaf).isEmpty() || !this.schema.adopt(leaf)) {
					this.strays.add(leaf);
					this.schema.noteDoubt();
				}
			}
		}
		if (hasOrphans && !this.survey.knowsFreePages()) {
			this.schema.noteDoubt();
		}
	}

	private boolean beginsAsDefinition(Cell cell) {
		// zeros stand for its overflow pages, and a row of more than 1 MB is no
		// definition
		byte[] record = new byte[(int) Math.min(cell.size(), 1 << 20)];
		ByteBuffer local = cell.local();
		local.get(0, record, 0, local.limit());
		try {
			return Definition.of(Records.decode(record), this.encoding) != null;
		}
		catch (IndexOutOfBoundsException | IllegalArgumentException | BufferUnderflowException ex) {
			return false;
		}
	}

	/**
	 * SQLite refuses a schema that has a name twice, or an index without its table.
	 */
	private void walkDefinitions() throws IOException {
		Set<List<Object>> names = new HashSet<>();
		this.survey.readRows(this.schema, (key, size, record) -> {
			Definition definition = Definition.of(Records.decode(record.readNBytes((int) size)), this.encoding);
			if (definition != null && names.add(List.of(definition.name(), definition.type().equals("trigger")))) {
				this.definitions.add(definition);
			}
			else {
				this.schema.noteLostRow();
			}
		});
		Set<String> tables = this.definitions.stream()
			.filter((definition) -> !definition.isDependent())
			.map(Definition::tableKey)
			.collect(Collectors.toSet());
		for (Definition definition : List.copyOf(this.definitions)) {
			Tree tree = (definition.root() != 0) ? this.survey.walk(definition.root(), definition.hasRowIds()) : null;
			if (!tables.contains(definition.tableKey())) {
				this.definitions.remove(definition);
				this.outcome.note(definition.table(), Loss.DEFINITION, 0);
			}
			else if (tree != null) {
				this.trees.put(definition, tree);
			}
		}
	}

	private void placeOrphans() throws IOException {
		Map<Definition, Tree> open = new HashMap<>(this.trees);
		open.values().removeIf((tree) -> !tree.mayHaveOrphans());
		Map<Definition, Integer> columns = new HashMap<>();
		open.keySet().forEach((definition) -> columns.put(definition, definition.columns()));
		List<Tree> orphans = this.survey.walkOrphans();
		boolean knowsAllTrees = !this.schema.mayHaveLostRows(this.survey.explainsLostPages());
		for (Tree orphan : orphans) {
			Map<Definition, Tree> owners = new HashMap<>(open);
			owners.entrySet()
				.removeIf((owner) -> owner.getValue().gapsFor(orphan).isEmpty() || (owner.getKey().isTable()
						? orphan.values() > columns.getOrDefault(owner.getKey(), 0) : owner.getValue().values() > 0
								&& orphan.values() > 0 && orphan.values() != owner.getValue().values()));
			boolean isCertain = owners.size() == 1 && knowsAllTrees && this.survey.knowsFreePages();
			if (isCertain && owners.values().iterator().next().adopt(orphan)) {
				continue;
			}
			owners.values().forEach(Tree::noteDoubt);
			if (!knowsAllTrees || owners.keySet().stream().anyMatch(Definition::isTable) || isHiddenByAGuess(orphan)) {
				this.strays.add(orphan);
			}
		}
	}

	/**
	 * An outdated inner page lacks its newer children, and shows no gap.
	 */
	private boolean isHiddenByAGuess(Tree orphan) {
		return this.trees.entrySet()
			.stream()
			.anyMatch((each) -> each.getKey().isTable() && each.getValue().isGuessed()
					&& each.getValue().hasRowIds() == orphan.hasRowIds());
	}

	private void write(String name, DatabaseWriter writer) throws IOException {
		Set<String> damaged = this.trees.entrySet()
			.stream()
			.filter((each) -> !each.getValue().isSound())
			.map((each) -> each.getKey().tableKey())
			.collect(Collectors.toSet());
		boolean areOrphansComplete = this.survey.explainsLostPages();
		TreeWriter newSchema = writer.beginTree(true);
		for (Definition definition : this.definitions) {
			Tree tree = this.trees.get(definition);
			int root = 0;
			if (tree != null) {
				TreeWriter copy = writer.beginTree(tree.hasRowIds());
				if (definition.isTable() || !damaged.contains(definition.tableKey())) {
					this.survey.readRows(tree, copy);
				}
				root = copy.finish();
				if (definition.isTable() && damaged.contains(definition.tableKey())) {
					this.outcome.noteEmptyIndexes(definition.name());
					noteLoss(definition.name(), tree, areOrphansComplete, copy.rows());
				}
			}
			newSchema.append(definition.withRoot(root, this.encoding));
		}
		noteLoss(Outcome.SCHEMA, this.schema, areOrphansComplete, newSchema.rows());
		writeStrays(writer, newSchema);
		this.outcome.noteHeader(this.survey.header());
		writer.finish(name, newSchema, this.survey.header());
	}

	private void noteLoss(String table, Tree tree, boolean areOrphansComplete, long rows) {
		if (tree.mayHaveLostRows(areOrphansComplete)) {
			this.outcome.note(table,
					tree.isGuessed() ? Loss.OUTDATED : tree.hasLostRows() ? Loss.CERTAIN : Loss.POSSIBLE, rows);
		}
	}

	private void writeStrays(DatabaseWriter writer, TreeWriter newSchema) throws IOException {
		TreeWriter rows = writer.beginTree(true);
		int[] widest = { 0 };
		for (Tree stray : this.strays) {
			this.survey.readRows(stray, (key, size, record) -> {
				List<Value> values = new ArrayList<>(
						List.of(Value.of(stray.root()), stray.hasRowIds() ? Value.of(key) : Value.NULL));
				values.addAll(Records.decode(record.readNBytes((int) size)));
				widest[0] = Math.max(widest[0], Math.min(values.size(), MOST_COLUMNS));
				rows.append(values);
			});
		}
		if (rows.rows() > 0) {
			String table = freeName();
			String sql = IntStream.rangeClosed(1, widest[0] - 2)
				.mapToObj((column) -> ", c" + column)
				.collect(Collectors.joining("", "CREATE TABLE " + table + " (page INTEGER, id INTEGER", ")"));
			newSchema.append(new Definition("table", table, table, 0, sql).withRoot(rows.finish(), this.encoding));
			this.outcome.noteStrays(table, rows.rows());
		}
	}

	private String freeName() {
		return IntStream.iterate(1, (number) -> number + 1)
			.mapToObj((number) -> LOST_AND_FOUND + ((number > 1) ? "_" + number : ""))
			.filter((name) -> this.definitions.stream().noneMatch((each) -> each.name().equalsIgnoreCase(name)))
			.findFirst()
			.orElseThrow();
	}

}
