package io.github.dqlite4j.versions.internal.merging;

import java.util.Collection;
import java.util.List;

import io.github.dqlite4j.versions.internal.storage.RefusedChangeException;

/**
 * Thrown when the sides of a merge have changed definitions in ways that exclude each
 * other.
 */
public final class DefinitionConflictException extends RefusedChangeException {

	private static final long serialVersionUID = 1L;

	private final transient List<String> names;

	DefinitionConflictException(String message, Collection<String> names) {
		super(message);
		this.names = List.copyOf(names);
	}

	/**
	 * Return the names of the tables, indexes and views.
	 */
	public List<String> names() {
		return this.names;
	}

}
