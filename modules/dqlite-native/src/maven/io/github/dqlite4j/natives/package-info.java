/**
 * An Ant task for the build of this module. It is not part of a jar.
 */
package io.github.dqlite4j.natives;
