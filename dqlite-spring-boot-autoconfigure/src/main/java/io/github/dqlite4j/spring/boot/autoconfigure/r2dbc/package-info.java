/**
 * Connection details for R2DBC, migrations without a data source, and the dialect for
 * Spring Data R2DBC.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import org.jspecify.annotations.NullMarked;
