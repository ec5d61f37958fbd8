package io.github.dqlite4j.jdbc.internal.values;

/**
 * The collation {@code dqlite_jsonb}, by which two {@link JsonbText texts of jsonb} are
 * equal if their values are. They can then only differ in the scale of a number, as
 * {@code [1.50]} and {@code [1.5]} do. So it compares their bytes without the zeros at
 * the end of a fraction. That is not PostgreSQL's order, and only serves keys and
 * equality.
 * <p>
 * This is the development node's twin of the engine's {@code jsonb_collation.c}. Indexes
 * depend on both, so neither may change its answers.
 */
public final class JsonbCollation {

	/** Its name in SQL. */
	public static final String NAME = "dqlite_jsonb";

	public static final String CLAUSE = "COLLATE " + NAME;

	private final String text;

	private int position;

	private boolean quoted;

	private boolean escaped;

	/**
	 * Where the zeros of the current fraction begin, or its point if it has only those.
	 */
	private int zeros = -1;

	private int behindZeros;

	private JsonbCollation(String text) {
		this.text = text;
	}

	/**
	 * Compare two texts. Those that are no JSON have their place in the order too.
	 */
	public static int compare(String first, String second) {
		JsonbCollation one = new JsonbCollation(first);
		JsonbCollation other = new JsonbCollation(second);
		while (true) {
			int left = one.next();
			int right = other.next();
			if (left != right || left < 0) {
				return left - right;
			}
		}
	}

	/**
	 * In UTF-8, what Java holds as two surrogates follows all other characters.
	 */
	static int inOrderOfBytes(char character) {
		return Character.isSurrogate(character) ? character + Character.MAX_VALUE : character;
	}

	/**
	 * Take the next character that counts, or return -1 at the end.
	 */
	private int next() {
		while (this.position < this.text.length()) {
			char next = this.text.charAt(this.position);
			if (next == '.' && !this.quoted) {
				findZeros();
			}
			if (this.position == this.zeros && this.behindZeros > this.position) {
				this.position = this.behindZeros;
				continue;
			}
			this.position++;
			this.quoted ^= next == '"' && !this.escaped;
			this.escaped = this.quoted && next == '\\' && !this.escaped;
			return inOrderOfBytes(next);
		}
		return -1;
	}

	private void findZeros() {
		this.zeros = this.position;
		this.behindZeros = this.position + 1;
		while (this.behindZeros < this.text.length() && this.text.charAt(this.behindZeros) >= '0'
				&& this.text.charAt(this.behindZeros) <= '9') {
			if (this.text.charAt(this.behindZeros++) != '0') {
				this.zeros = this.behindZeros;
			}
		}
	}

}
