package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The parts of a text that other databases spell differently, in the spelling that the
 * parsers make trees of. A part replaces those inside it.
 */
final class Respelling {

	private final NavigableMap<Integer, Map.Entry<Place, String>> parts = new TreeMap<>();

	void put(Place place, String text) {
		this.parts.subMap(place.start(), place.end()).clear();
		this.parts.put(place.start(), Map.entry(place, text));
	}

	/**
	 * Add a text behind a token, or behind the part that ends with it.
	 */
	void append(Place token, String text) {
		Map.Entry<Integer, Map.Entry<Place, String>> last = this.parts.floorEntry(token.start());
		if (last != null && last.getValue().getKey().end() == token.end()) {
			put(last.getValue().getKey(), last.getValue().getValue() + text);
		}
		else {
			put(token, token.text() + text);
		}
	}

	boolean changes(Place place) {
		return !this.parts.subMap(place.start(), place.end()).isEmpty();
	}

	String text(Place place) throws SQLException {
		Splice text = new Splice(place);
		this.parts.subMap(place.start(), place.end())
			.values()
			.forEach((part) -> text.put(part.getKey(), part.getValue()));
		return text.text();
	}

}
