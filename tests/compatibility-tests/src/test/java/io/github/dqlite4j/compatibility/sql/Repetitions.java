package io.github.dqlite4j.compatibility.sql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.compatibility.sql.Script.Kind;
import io.github.dqlite4j.compatibility.sql.Script.Step;

/**
 * Shortens scripts by what has already run with the same options and behind the same
 * definitions. Most tests of a release are also in the next one.
 */
final class Repetitions {

	private static final Pattern QUERY = Pattern
		.compile("(?is)\\s*(/\\* verbatim \\*/ )?(select|explain)\\b(?!.*(val\\(|value for|dolt_|set_config|;))");

	private static final Pattern WRITE = Pattern
		.compile("(?i)\\s*(/\\* verbatim \\*/ )?(select|insert|update|delete|with)\\b");

	private final Set<Object> seen = new HashSet<>();

	/**
	 * Return a script without known queries, without known transactions that are rolled
	 * back, and without all that follows its last new statement.
	 */
	Script removeFrom(Script script) {
		List<Step> steps = new ArrayList<>();
		int schema = script.options().hashCode();
		int schemaAtBegin = schema;
		int begin = -1;
		int needed = 0;
		for (Step step : script.steps()) {
			boolean isStatement = step.kind() == Kind.PLAIN || step.kind() == Kind.PREPARED;
			boolean isNew = isStatement && this.seen.add(List.of(schema, step));
			if (isNew || !QUERY.matcher(step.sql()).lookingAt()) {
				steps.add(step);
			}
			if (isStatement && !QUERY.matcher(step.sql()).lookingAt() && !WRITE.matcher(step.sql()).lookingAt()) {
				schema = Objects.hash(schema, step.sql());
			}
			if (isNew || step.kind() == Kind.COMMIT && needed > begin) {
				needed = steps.size();
			}
			if (step.kind() == Kind.BEGIN) {
				begin = steps.size() - 1;
				schemaAtBegin = schema;
			}
			else if (step.kind() == Kind.ROLLBACK) {
				schema = schemaAtBegin;
				if (needed <= begin) {
					steps.subList(begin, steps.size()).clear();
				}
			}
		}
		return new Script(script.test(), script.options(), steps.subList(0, needed));
	}

}
