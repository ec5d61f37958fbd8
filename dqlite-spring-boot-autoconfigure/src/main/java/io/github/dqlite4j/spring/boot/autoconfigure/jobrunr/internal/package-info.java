/**
 * JobRunr's storage. Not part of the API.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.jobrunr.internal;

import org.jspecify.annotations.NullMarked;
