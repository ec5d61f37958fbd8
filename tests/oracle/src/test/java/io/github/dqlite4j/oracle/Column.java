package io.github.dqlite4j.oracle;

import io.github.dqlite4j.oracle.Node.Trait;

/**
 * A column of a generated table.
 *
 * @param size the precision of a decimal, the length of a text, the bits of an integer
 */
record Column(String name, Type type, String declaration, int size, int scale) {

	Column(String name, Type type, String declaration) {
		this(name, type, declaration, 0, 0);
	}

	Node in(String alias) {
		return Node.of(this.type, alias + this.name).with(Trait.COLUMN).with(Trait.DECLARED);
	}

}
