package io.github.dqlite4j.chaos.check;

import java.util.List;

/**
 * An insert of one or more elements.
 *
 * @param elements the elements, which are inserted only once
 */
public record SetInsert(List<Long> elements) {

}
