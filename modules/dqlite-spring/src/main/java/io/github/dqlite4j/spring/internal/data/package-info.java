/**
 * What the dialects of Spring Data share, the SQL that it renders, and failures that may
 * be retried.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.data;

import org.jspecify.annotations.NullMarked;
