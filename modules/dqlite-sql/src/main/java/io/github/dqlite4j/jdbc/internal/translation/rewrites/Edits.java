package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;

/**
 * What one pass changes in the text of a statement. A pass visits inner parts first, so
 * the text that it takes from an outer part has their changes.
 */
final class Edits {

	private final Splice text;

	private boolean changed;

	Edits(Draft draft) {
		this.text = new Splice(new Place(draft.sql(), 0, draft.sql().length()));
	}

	String text(Place place) throws SQLException {
		return this.text.text(place);
	}

	String text(Expression expression) throws SQLException {
		return text(expression.place());
	}

	/**
	 * Replace a place, with all that was replaced inside it.
	 */
	void replace(Place place, String replacement) throws SQLException {
		this.text.wrap(place, (_) -> replacement);
		this.changed = true;
	}

	@Nullable String result() throws SQLException {
		return this.changed ? this.text.text() : null;
	}

}
