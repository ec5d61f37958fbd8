/**
 * Services that Hibernate loads. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.hibernate.internal;

import org.jspecify.annotations.NullMarked;
