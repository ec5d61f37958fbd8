package io.github.dqlite4j.jdbc.internal.definitions.clauses;

import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Replaces parts of a definition, from its start to its end. The rest stays as it is
 * written. The result is stored, so even its blanks must not change between releases.
 */
public final class Edits {

	private final Place whole;

	private final String sql;

	private final StringBuilder result = new StringBuilder();

	private int copied;

	public Edits(Place whole) {
		this.whole = whole;
		this.sql = whole.sql();
		this.copied = whole.start();
	}

	public void replace(Place place, String replacement) {
		if (place.text().equals(replacement)) {
			return;
		}
		int start = place.start();
		this.result.append(this.sql, this.copied, start);
		// a word must not join its neighbours
		boolean spaceBefore = start > this.whole.start() && this.sql.charAt(start - 1) > ' '
				&& this.sql.charAt(start - 1) != '(';
		boolean spaceAfter = place.end() < this.whole.end() && Character.isLetterOrDigit(this.sql.charAt(place.end()));
		this.result.append(spaceBefore ? " " : "").append(replacement).append(spaceAfter ? " " : "");
		this.copied = place.end();
	}

	/**
	 * Remove a part, with the space before it.
	 */
	public void remove(Place place) {
		boolean spaced = place.start() > this.copied && this.sql.charAt(place.start() - 1) == ' '
				&& (place.end() == this.whole.end() || this.sql.charAt(place.end()) <= ' ');
		this.result.append(this.sql, this.copied, spaced ? place.start() - 1 : place.start());
		this.copied = place.end();
	}

	/**
	 * Quote a name if only SQLite reserves it.
	 */
	public void quote(Identifier name) {
		if (name.isReserved()) {
			replace(name.last(), Quoting.identifier(name.text()));
		}
	}

	/**
	 * Leave only the words of SQLite between CREATE and the parts of an object.
	 */
	public void head(Definition.Head head) {
		Place name = head.name().place();
		head.ignored().stream().filter((words) -> words.start() < name.start()).forEach(this::remove);
		quote(head.name());
		head.ignored().stream().filter((words) -> words.start() > name.start()).forEach(this::remove);
	}

	public String text() {
		return this.result + this.sql.substring(this.copied, this.whole.end());
	}

}
