package io.github.dqlite4j.jdbc.internal.syntax;

/**
 * A part of a statement that only other databases parse.
 */
public sealed interface Spelling permits DialectExpression, DialectClause {

	/**
	 * Return where the part stands.
	 */
	Place place();

}
