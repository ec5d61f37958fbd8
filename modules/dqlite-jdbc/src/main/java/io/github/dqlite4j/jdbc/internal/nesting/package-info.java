/**
 * Records a transaction ({@code Recording}) and repeats it. With {@code Aside}, it steps
 * aside for another one of its thread, and has the same effect afterwards. With
 * {@code FailoverReplay}, it continues on the next leader. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.nesting;

import org.jspecify.annotations.NullMarked;
