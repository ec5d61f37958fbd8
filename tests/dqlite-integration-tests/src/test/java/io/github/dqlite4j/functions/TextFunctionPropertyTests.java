package io.github.dqlite4j.functions;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.github.dqlite4j.jdbc.internal.functions.RegexProgram;
import io.github.dqlite4j.jdbc.internal.values.JavaFunction;
import io.github.dqlite4j.jdbc.internal.values.JavaFunctions;
import io.github.dqlite4j.jdbc.internal.values.Words;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the functions for words, matches and containment agree on both nodes, also
 * for arguments that the driver never sends.
 */
class TextFunctionPropertyTests {

	private static final int ROUNDS = Integer.getInteger("rounds", 200);

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	private final RandomValues random = new RandomValues(Long.getLong("seed", 1));

	@Test
	void wordsAgree() throws IOException {
		RandomValues r = this.random;
		for (int i = 0; i < ROUNDS; i++) {
			nodes.values("SELECT dqlite_reverse(?1), dqlite_initcap(?1, ?2)", r.mostly(r.text("aZ1 _ßǅȺⱥİ中𐐀😀", 12)),
					r.mostly(damaged(Words.characters())));
		}
	}

	/**
	 * The texts share their beginning, because the engine has a short way for that.
	 */
	@Test
	void collationsAgree() throws IOException {
		RandomValues r = this.random;
		String characters = "aAbBlLkKiI_ 1\u0001\u0301\u0306·éÉиИ\u212aİß中😀";
		for (int i = 0; i < 10 * ROUNDS; i++) {
			String start = r.text(characters, 3);
			String collate = " COLLATE dqlite_" + r.oneOf("unicode", "unicode_nocase", "citext");
			nodes.values("SELECT ?1 < ?2" + collate + ", ?1 = ?2" + collate, start + r.text(characters, 3),
					r.oneOf(start, start.toUpperCase(Locale.ROOT)) + r.text(characters, 3));
		}
	}

	/**
	 * Any SQL can call them, and so can an index on a column that holds any type.
	 */
	@Test
	void functionsInJavaTakeAnyValue() throws IOException {
		RandomValues r = this.random;
		for (JavaFunction function : JavaFunctions.all()) {
			String call = function.name() + "(" + String.join(", ", Collections.nCopies(function.arity(), "?")) + ")";
			for (int i = 0; i < ROUNDS / 4; i++) {
				Object[] values = new Object[function.arity()];
				Arrays.setAll(values, (index) -> r.oneOf(null, r.number(), r.decimal(), r.json(2), new byte[] { 1, 65 },
						r.text("01af.:/-é😀\" ", 12), "lower"));
				assertThat(String.valueOf(nodes.value(call, values))).as("%s of %s", call, Arrays.deepToString(values))
					.doesNotContain("[XX000]");
			}
		}
	}

	@Test
	void containmentAgrees() throws IOException {
		RandomValues r = this.random;
		for (int i = 0; i < ROUNDS; i++) {
			String whole = r.json(3);
			nodes.value("dqlite_json_contains(?, ?)", r.mostly(whole),
					r.mostly(r.damaged(r.oneOf(whole, r.json(2)).toString(), "[]{},:\"\\0-.e\t")));
		}
	}

	@Test
	void largeDocumentsContainThemselves() throws IOException {
		String contains = "dqlite_json_contains(?1, ?1)";
		assertThat(nodes.value(contains, "[" + "{\"a\":1},".repeat(2000) + "1e99999999999999999999]")).isEqualTo(1L);
		assertThat(nodes.value(contains, "{\"a\":".repeat(1000) + "\"\\ud800\"" + "}".repeat(1000))).isEqualTo(1L);
		assertThat(nodes.value(contains, "[".repeat(1001) + "]".repeat(1001))).isNull();
	}

	/**
	 * The first pattern needs more states than the engine keeps, and {@code a} and
	 * {@code á} compete for one remembered move.
	 */
	@Test
	void matchesAgreeAcrossRows() throws IOException, SQLException {
		RandomValues r = this.random;
		for (int i = 0; i < ROUNDS; i++) {
			String pattern = r.oneOf("a.{10}$", "^(?:..)*$", "^a|á$", "a{9}", "$^").toString();
			nodes.values("SELECT dqlite_regexp_like(column1, ?) FROM (VALUES (?), (?), (?), (?))",
					r.mostly(RegexProgram.compile(pattern, false, false)), r.text("aá", 900),
					r.mostly(r.text("aá😀", 2)), r.text("aá", 900), r.text("aá", 20));
		}
	}

	@Test
	void damagedProgramGetsAnAnswerOrAnError() throws IOException, SQLException {
		for (int i = 0; i < ROUNDS; i++) {
			nodes.engine()
				.sendQuery("SELECT dqlite_regexp_like(?, ?)", new Object[] { this.random.text("abc", 9),
						damaged(RegexProgram.compile("^(a|b+)c*$", false, true)) });
			assertThat(nodes.engine().receiveValues().get(0).toString()).containsPattern("^[01]$|not a compiled");
		}
	}

	private byte[] damaged(byte[] bytes) {
		bytes[this.random.below(bytes.length)] = (byte) this.random.below(20);
		return bytes;
	}

}
