package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The names that PostgreSQL and MySQL give to constraints without one.
 */
public final class ConstraintNames {

	private static final int MAX_LENGTH = 63;

	private static final Map<Kind, String> LABELS = Map.of(Kind.PRIMARY_KEY, "pkey", Kind.UNIQUE, "key",
			Kind.FOREIGN_KEY, "fkey", Kind.CHECK, "check", Kind.NOT_NULL, "not_null");

	private static final Map<Kind, String> MYSQL_LABELS = Map.of(Kind.FOREIGN_KEY, "_ibfk_", Kind.CHECK, "_chk_");

	private ConstraintNames() {
	}

	/**
	 * Return the constraints of a table with their own names, or with PostgreSQL's.
	 */
	public static Map<Clause, String> of(TableDraft draft) {
		List<String> taken = new ArrayList<>(draft.clauses().stream().map(Clause::name).toList());
		Map<Clause, String> names = new LinkedHashMap<>();
		for (Clause clause : draft.clauses()) {
			if (clause.isOfEnum() || clause.isProvisional()) {
				continue;
			}
			if (!clause.name().isEmpty()) {
				names.put(clause, clause.name());
			}
			else if (LABELS.containsKey(clause.kind())) {
				String name = choose(draft, clause, taken);
				taken.add(name);
				names.put(clause, name);
			}
		}
		return names;
	}

	/**
	 * Like {@link #of}, but a made-up name has a number if another table declares it.
	 * That is so after a table was renamed and created again.
	 * @param draft the table
	 * @param tables all tables
	 */
	public static Map<Clause, String> among(TableDraft draft, List<SchemaObject> tables) {
		Map<Clause, String> names = of(draft);
		List<String> taken = tables.stream()
			.filter((other) -> other.isPlainTable() && !other.equals(draft.table())
					&& other.sql().contains("CONSTRAINT \"" + draft.table().name()))
			.flatMap((other) -> new TableDraft(other).clauses().stream())
			.map(Clause::name)
			.collect(Collectors.toCollection(ArrayList::new));
		List<Clause> colliding = names.keySet()
			.stream()
			.filter((clause) -> clause.name().isEmpty() && ObjectName.isAmong(names.getOrDefault(clause, ""), taken))
			.toList();
		for (Clause clause : colliding) {
			taken.addAll(names.values());
			names.put(clause, choose(draft, clause, taken));
		}
		return names;
	}

	/**
	 * Return PostgreSQL's name for a constraint. It has a number if the plain one is
	 * taken.
	 */
	public static String choose(TableDraft draft, Clause clause, List<String> taken) {
		String name = implicit(draft, clause, 0);
		for (int number = 1; ObjectName.isAmong(name, taken); number++) {
			name = implicit(draft, clause, number);
		}
		return name;
	}

	private static String implicit(TableDraft draft, Clause clause, int number) {
		return shortened(draft.table().name(), columnsInName(draft, clause),
				label(clause) + ((number > 0) ? number : ""));
	}

	private static String label(Clause clause) {
		return LABELS.getOrDefault(clause.kind(), "");
	}

	private static String columnsInName(TableDraft draft, Clause clause) {
		if (clause.is(Kind.CHECK)) {
			List<String> columns = draft.columns().stream().map(ColumnDraft::name).filter(clause::checks).toList();
			return (columns.size() == 1) ? columns.get(0) : "";
		}
		return clause.is(Kind.PRIMARY_KEY) ? "" : String.join("_", clause.columns());
	}

	private static boolean mayGetNumber(Clause clause) {
		return clause.name().isEmpty() && (clause.isKey() || clause.is(Kind.FOREIGN_KEY) || clause.is(Kind.CHECK));
	}

	/**
	 * Return whether a constraint outside a column has a number in its implicit name
	 * because of a clause of that column.
	 */
	public static boolean numbersOthers(TableDraft draft, ColumnDraft column, Clause clause) {
		return mayGetNumber(clause) && draft.clauses()
			.stream()
			.dropWhile((other) -> other != clause)
			.anyMatch((other) -> mayGetNumber(other) && !column.clauses().contains(other)
					&& implicit(draft, other, 0).equalsIgnoreCase(implicit(draft, clause, 0)));
	}

	/**
	 * Find a constraint whose name has a number in PostgreSQL because of another table.
	 * The checks of {@code sale.item_qty} and {@code sale_item.qty} both want
	 * {@code sale_item_qty_check}, and long names often collide once they are cut.
	 * <p>
	 * The schema does not say which came first, and the other constraint may be gone. So
	 * a constraint answers to as many numbers as there are such tables.
	 * @return {@code null} unless exactly one constraint fits
	 */
	public static @Nullable Clause findColliding(TableDraft draft, String name, List<SchemaObject> tables) {
		List<TableDraft> others = tables.stream()
			.filter((other) -> other.isPlainTable() && !other.equals(draft.table()))
			.map(TableDraft::new)
			.toList();
		List<Clause> found = new ArrayList<>();
		for (Clause clause : draft.clauses().stream().filter(ConstraintNames::mayGetNumber).toList()) {
			int rivals = (int) others.stream().filter((other) -> mayCollide(draft, clause, other)).count();
			if (IntStream.rangeClosed(1, rivals)
				.anyMatch((number) -> implicit(draft, clause, number).equalsIgnoreCase(name))) {
				found.add(clause);
			}
		}
		return (found.size() == 1) ? found.get(0) : null;
	}

	private static boolean mayCollide(TableDraft draft, Clause clause, TableDraft other) {
		return Stream.concat(Stream.of(columnsInName(draft, clause)), other.columns().stream().map(ColumnDraft::name))
			.map((columns) -> shortened(other.table().name(), columns, label(clause)))
			.anyMatch(implicit(draft, clause, 0)::equalsIgnoreCase);
	}

	/**
	 * Join the parts of a name. If it is too long, the longer of the first two is cut.
	 */
	public static String shortened(String table, String columns, String label) {
		int room = MAX_LENGTH - label.length() - (columns.isEmpty() ? 1 : 2);
		int ofColumns = Math.min(columns.length(), Math.max(room / 2, room - table.length()));
		int ofTable = Math.min(table.length(), room - ofColumns);
		return table.substring(0, ofTable) + (columns.isEmpty() ? "" : "_" + columns.substring(0, ofColumns)) + "_"
				+ label;
	}

	/**
	 * Find a constraint by its own name or PostgreSQL's, which also cuts names that are
	 * given.
	 */
	public static @Nullable Clause find(TableDraft draft, String name) {
		String cut = name.substring(0, Math.min(name.length(), MAX_LENGTH));
		return of(draft).entrySet()
			.stream()
			.filter((each) -> each.getValue().equalsIgnoreCase(name) || each.getValue().equalsIgnoreCase(cut))
			.map(Map.Entry::getKey)
			.min(Comparator.comparing((clause) -> draft.repeatsKey(clause, false)))
			.orElse(null);
	}

	/**
	 * Find a foreign key or check by MySQL's name, such as {@code t_ibfk_2}. The others
	 * of its kind get theirs, so that they keep their numbers when this one is dropped.
	 */
	public static @Nullable Clause findNumbered(TableDraft draft, String name) {
		for (Map.Entry<Kind, String> label : MYSQL_LABELS.entrySet()) {
			String prefix = draft.table().name() + label.getValue();
			Map<Clause, String> names = numbered(draft, label.getKey(), prefix);
			for (Map.Entry<Clause, String> each : names.entrySet()) {
				if (each.getValue().equalsIgnoreCase(name)) {
					names.forEach(Clause::rename);
					return each.getKey();
				}
			}
		}
		return null;
	}

	private static Map<Clause, String> numbered(TableDraft draft, Kind kind, String prefix) {
		Pattern pattern = Pattern.compile(Pattern.quote(prefix) + "(\\d{1,9})", Pattern.CASE_INSENSITIVE);
		int last = draft.clauses()
			.stream()
			.map((clause) -> pattern.matcher(clause.name()))
			.filter(Matcher::matches)
			.mapToInt((matcher) -> Integer.parseInt(matcher.group(1)))
			.max()
			.orElse(0);
		Map<Clause, String> names = new LinkedHashMap<>();
		for (Clause clause : draft.clauses()) {
			if (clause.is(kind) && clause.name().isEmpty()) {
				last++;
				names.put(clause, prefix + last);
			}
		}
		return names;
	}

}
