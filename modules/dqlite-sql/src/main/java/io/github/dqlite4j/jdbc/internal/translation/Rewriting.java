package io.github.dqlite4j.jdbc.internal.translation;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;

/**
 * Which rewrites a translation may have.
 *
 * @param leftOut the passes that do not run, so that tests can compare the answers
 * @param byValues whether passes may look at the values of parameters. The translation
 * then fits only some executions
 */
public record Rewriting(Set<Rewrite> leftOut, boolean byValues) {

	/**
	 * All passes, with the values.
	 */
	public static final Rewriting ALL = new Rewriting(Set.of(), true);

	/**
	 * Return the same passes for a translation that must fit any values of its types.
	 */
	public Rewriting withoutValues() {
		return new Rewriting(this.leftOut, false);
	}

}
