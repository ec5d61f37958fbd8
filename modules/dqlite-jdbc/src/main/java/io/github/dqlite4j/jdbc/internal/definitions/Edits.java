package io.github.dqlite4j.jdbc.internal.definitions;

/**
 * Replaces parts of a text, from its start to its end. The rest stays as it is written.
 */
final class Edits {

	private final String text;

	private final StringBuilder result = new StringBuilder();

	private int copied;

	Edits(String text) {
		this.text = text;
	}

	void replace(int start, int end, String replacement) {
		if (this.text.substring(start, end).equals(replacement)) {
			return;
		}
		this.result.append(this.text, this.copied, start);
		// a word must not join its neighbours
		boolean spaceBefore = start > 0 && this.text.charAt(start - 1) > ' ' && this.text.charAt(start - 1) != '(';
		boolean spaceAfter = end < this.text.length() && Character.isLetterOrDigit(this.text.charAt(end));
		this.result.append(spaceBefore ? " " : "").append(replacement).append(spaceAfter ? " " : "");
		this.copied = end;
	}

	/**
	 * Remove a part, with the space before it.
	 */
	void remove(int start, int end) {
		boolean spaced = start > this.copied && this.text.charAt(start - 1) == ' '
				&& (end == this.text.length() || this.text.charAt(end) <= ' ');
		this.result.append(this.text, this.copied, spaced ? start - 1 : start);
		this.copied = end;
	}

	String text() {
		return this.result + this.text.substring(this.copied);
	}

}
