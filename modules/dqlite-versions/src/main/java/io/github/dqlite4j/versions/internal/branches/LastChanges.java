package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.versions.internal.storage.MergedTable;
import io.github.dqlite4j.versions.internal.storage.Origins;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commits that have last changed rows of a table, up to some state.
 */
final class LastChanges {

	private final State state;

	private final String table;

	/**
	 * The answers of the stored commits that have been read, by key.
	 */
	private final Map<List<@Nullable Object>, String> known;

	/**
	 * How many commits at the start of the state's path have not been read.
	 */
	private int unread;

	/**
	 * Create an instance.
	 * @param line the changes of the last commits, newest first, if the caller has read
	 * them. They count while their keys are those of the state
	 */
	LastChanges(State state, String table, Map<String, Map<String, MergedTable>> line) {
		this.state = state;
		this.table = table;
		this.known = state.repository().database().scratch().map();
		this.unread = state.path().size();
		for (Map.Entry<String, Map<String, MergedTable>> commit : line.entrySet()) {
			MergedTable changed = commit.getValue().get(table);
			if (changed != null && (changed.redefined() || changed.changes().key().contains(TableShape.ROWID))) {
				break;
			}
			add(commit.getKey(), changed);
		}
	}

	private void add(String hash, @Nullable MergedTable changed) {
		if (changed != null) {
			changed.changes()
				.rows()
				.keySet()
				.forEach((key) -> this.known.putIfAbsent(key, changed.origins().getOrDefault(key, hash)));
		}
	}

	/**
	 * Return the hashes by key.
	 * @param rows some rows by key
	 */
	Map<List<@Nullable Object>, String> of(Map<List<@Nullable Object>, Map<String, @Nullable Object>> rows)
			throws SQLException {
		Repository repository = this.state.repository();
		Map<List<@Nullable Object>, String> origins = new HashMap<>();
		List<List<@Nullable Object>> others = new ArrayList<>();
		for (List<@Nullable Object> key : rows.keySet()) {
			String hash = this.known.get(key);
			while (hash == null && this.unread > 0) {
				String commit = this.state.path().get(--this.unread);
				add(commit, repository.merged().changes(commit).get(this.table));
				hash = this.known.get(key);
			}
			if (hash != null) {
				origins.put(key, hash);
			}
			else {
				others.add(key);
			}
		}
		SchemaObject object = others.isEmpty() ? null : repository.history().tables(this.state.point()).get(this.table);
		if (object != null && object.history() > 0) {
			List<Map<String, @Nullable Object>> asked = new ArrayList<>();
			others.forEach((key) -> asked.add(rows.get(key)));
			Iterator<String> hashes = new Origins(repository.database()).at(object, this.state.point(), asked)
				.iterator();
			others.forEach((key) -> origins.put(key, hashes.next()));
		}
		return origins;
	}

}
