package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/**
 * Thrown when the sides of a merge have changed definitions in ways that exclude each
 * other.
 */
public final class DefinitionConflictException extends SQLException {

	private static final long serialVersionUID = 1L;

	private final transient List<String> names;

	DefinitionConflictException(String message, Collection<String> names) {
		super(message, "23000");
		this.names = List.copyOf(names);
	}

	/**
	 * Return the names of the tables, indexes and views.
	 */
	public List<String> names() {
		return this.names;
	}

}
