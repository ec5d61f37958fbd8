/**
 * What sessions ask their connection, and what they share with others. Not for
 * applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.session;

import org.jspecify.annotations.NullMarked;
