/**
 * What the starter needs of the R2DBC driver. This is not API.
 */
@NullMarked
package io.github.dqlite4j.r2dbc.internal;

import org.jspecify.annotations.NullMarked;
