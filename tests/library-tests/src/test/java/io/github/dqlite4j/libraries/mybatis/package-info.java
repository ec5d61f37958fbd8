/**
 * An application with MyBatis.
 */
@NullMarked
package io.github.dqlite4j.libraries.mybatis;

import org.jspecify.annotations.NullMarked;
