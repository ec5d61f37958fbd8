package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * Finds out which definitions are old. A new one that needed no translation looks like an
 * old one, so each is defined again in an empty copy, and compared with what was stored.
 */
final class DefinitionTrial {

	private static final String REMEDY = "Drop it, and define it again";

	private final Statements copy;

	private final Schema before;

	private final List<Redefinition> effective = new ArrayList<>();

	private final List<Finding> kept = new ArrayList<>();

	private DefinitionTrial(Statements copy) throws SQLException {
		this.copy = copy;
		this.before = Schema.read(copy);
	}

	/**
	 * Try each candidate, and undo that.
	 * @param copy has an open transaction
	 */
	static DefinitionTrial of(List<Redefinition> candidates, Statements copy) throws SQLException {
		DefinitionTrial trial = new DefinitionTrial(copy);
		for (String table : candidates.stream().map(Redefinition::table).distinct().toList()) {
			trial.add(table, candidates.stream().filter((each) -> each.table().equals(table)).toList());
		}
		return trial;
	}

	private void add(String table, List<Redefinition> candidates) throws SQLException {
		// most tables have no old one, which one attempt shows
		Outcome ofAll = attempt(Redefinition.together(table, candidates));
		for (Redefinition candidate : candidates) {
			if (candidate.isUnknown()) {
				keep(candidate, REMEDY, null);
			}
			else if (ofAll.changes() || ofAll.refusal() != null) {
				Outcome outcome = attempt(candidate);
				SQLException refusal = outcome.refusal();
				if (refusal != null) {
					keep(candidate, refusal.getMessage() + ". " + REMEDY, refusal.getSQLState());
				}
				else if (outcome.changes()) {
					this.effective.add(candidate);
				}
			}
		}
	}

	private Outcome attempt(Redefinition definition) throws SQLException {
		Savepoint start = this.copy.connection().setSavepoint();
		try {
			for (String sql : definition.statements()) {
				this.copy.runTranslated(sql);
			}
			return new Outcome(!meanings(Schema.read(this.copy), definition.table())
				.equals(meanings(this.before, definition.table())), null);
		}
		catch (SQLException ex) {
			if (!Statements.isRefusal(ex)) {
				throw ex;
			}
			return new Outcome(false, ex);
		}
		finally {
			this.copy.connection().rollback(start);
		}
	}

	/**
	 * Return the stored expressions of a table in a form that ignores their comments,
	 * blanks and places.
	 */
	private static Set<String> meanings(Schema schema, String table) {
		return schema.objects()
			.stream()
			.filter((object) -> object.table().equalsIgnoreCase(table))
			.flatMap((object) -> Definitions.of(object).values().stream())
			.map(Definitions::meaning)
			.collect(Collectors.toSet());
	}

	private void keep(Redefinition definition, String advice, @Nullable String state) {
		this.kept.add(new Finding("kept", definition.table(), null,
				(_) -> "the " + definition.subject() + " keeps the rules of an earlier release")
			.withState(state)
			.withAdvice(advice));
	}

	/**
	 * Return the candidates that change what is stored.
	 */
	List<Redefinition> effective() {
		return this.effective;
	}

	/**
	 * Return a finding for each one that can't be translated.
	 */
	List<Finding> kept() {
		return this.kept;
	}

	private record Outcome(boolean changes, @Nullable SQLException refusal) {
	}

}
