/**
 * Calls those members of {@code docs/api.md} that the tests of the features reach only
 * through SQL, a URL or a framework, in the way that an application calls them.
 */
@NullMarked
package io.github.dqlite4j.compatibility.api;

import org.jspecify.annotations.NullMarked;
