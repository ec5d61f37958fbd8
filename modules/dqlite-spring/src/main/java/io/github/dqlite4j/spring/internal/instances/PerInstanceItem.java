package io.github.dqlite4j.spring.internal.instances;

/**
 * Something that each instance of the application runs or keeps for itself.
 *
 * @param name the name by which it can be marked as intended
 * @param problem what goes wrong with several instances
 * @param fix what to change
 */
public record PerInstanceItem(String name, String problem, String fix) {

}
