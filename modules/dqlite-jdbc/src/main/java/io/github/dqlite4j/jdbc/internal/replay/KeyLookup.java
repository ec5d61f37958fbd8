package io.github.dqlite4j.jdbc.internal.replay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The query with which a batch has read its generated keys, and the inserts whose rowids
 * are its parameter. The application was told the keys and not the rowids, so a replay
 * may give the rows other rowids, and looks for those.
 *
 * @param query the step of the query
 * @param keys its rows, one for each insert
 * @param inserts the executions that have added a row
 */
public record KeyLookup(Step query, RowsDigest keys, List<Step> inserts) {

	/**
	 * Return the lookup that a step has completed, or {@code null}.
	 */
	public static @Nullable KeyLookup at(List<Step> steps, int index) {
		Step query = steps.get(index);
		RowsDigest keys = query.rows();
		if (!query.isKeyLookup() || keys == null || !keys.isComplete()) {
			return null;
		}
		List<Step> inserts = new ArrayList<>();
		for (int i = index - 1; i >= 0 && inserts.size() < keys.rows(); i--) {
			if (steps.get(i).count() > 0 && steps.get(i).result() != null) {
				inserts.add(steps.get(i));
			}
		}
		Collections.reverse(inserts);
		KeyLookup lookup = new KeyLookup(query, keys, inserts);
		// a row may have been replaced before the lookup
		return lookup.rowids(Map.of()).equals(query.parameters().value(0)) ? lookup : null;
	}

	/**
	 * Return the parameter of the query.
	 * @param moved the new results of the inserts that have other rowids now
	 */
	public String rowids(Map<Step, Response.Result> moved) {
		return this.inserts.stream()
			.map((insert) -> moved.getOrDefault(insert, Objects.requireNonNull(insert.result())).lastInsertId())
			.toList()
			.toString();
	}

	/**
	 * Return what the application was told about a column of an insert, or {@code null}.
	 */
	public @Nullable Object value(Step insert, String column) {
		return this.keys.value(this.inserts.indexOf(insert), this.keys.labels().indexOf(column));
	}

}
