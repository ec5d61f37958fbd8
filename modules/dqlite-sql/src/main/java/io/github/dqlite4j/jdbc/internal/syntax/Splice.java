package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A text in which some places are replaced.
 */
public final class Splice {

	private final Place whole;

	private final List<Map.Entry<Place, String>> replacements = new ArrayList<>();

	/**
	 * Start with a text in which nothing is replaced.
	 */
	public Splice(Place whole) {
		this.whole = whole;
	}

	/**
	 * Replace a place that overlaps no other one.
	 */
	public Splice put(Place place, String text) {
		this.replacements.add(Map.entry(place, text));
		return this;
	}

	/**
	 * Replace an expression.
	 */
	public Splice put(Expression expression, String text) {
		return put(expression.place(), text);
	}

	/**
	 * Replace each expression with the text at its index.
	 */
	public Splice put(List<? extends Expression> expressions, List<String> texts) {
		for (int i = 0; i < expressions.size(); i++) {
			put(expressions.get(i), texts.get(i));
		}
		return this;
	}

	/**
	 * Replace a place by a function of its text, with the replacements in it.
	 */
	public Splice wrap(Place place, UnaryOperator<String> around) throws SQLException {
		String inner = text(place);
		this.replacements
			.removeIf((each) -> each.getKey().start() >= place.start() && each.getKey().end() <= place.end());
		return put(place, around.apply(inner));
	}

	/**
	 * Return a text with the same replacements, to which others can be added.
	 */
	public Splice copy() {
		Splice copy = new Splice(this.whole);
		copy.replacements.addAll(this.replacements);
		return copy;
	}

	/**
	 * Return the text with all replacements.
	 */
	public String text() throws SQLException {
		return text(this.whole);
	}

	/**
	 * Return a part of the text with the replacements in it.
	 */
	public String text(Place part) throws SQLException {
		this.replacements.sort(Comparator.comparingInt((replacement) -> replacement.getKey().start()));
		StringBuilder text = new StringBuilder();
		int copied = part.start();
		for (Map.Entry<Place, String> replacement : this.replacements) {
			Place place = replacement.getKey();
			if (place.start() < part.start() || place.end() > part.end()) {
				continue;
			}
			text.append(this.whole.sql(), copied, place.start());
			append(text, place, replacement.getValue());
			copied = place.end();
			Limits.requireProportion(text.length(), this.whole.sql());
		}
		return text.append(this.whole.sql(), copied, part.end()).toString();
	}

	/**
	 * The old text may have touched its neighbours, as in {@code and'a'or}.
	 */
	private static void append(StringBuilder text, Place place, String replacement) {
		String sql = place.sql();
		boolean changed = replacement.length() != place.end() - place.start()
				|| !sql.startsWith(replacement, place.start());
		boolean before = changed && place.start() < place.end() && place.start() > 0
				&& mayJoin(sql.charAt(place.start() - 1));
		boolean after = changed && place.end() < sql.length() && mayJoin(sql.charAt(place.end()));
		text.append(before ? " " : "").append(replacement).append(after ? " " : "");
	}

	static boolean mayJoin(char c) {
		return Character.isLetterOrDigit(c) || c > Byte.MAX_VALUE || "_'\"`".indexOf(c) >= 0;
	}

}
