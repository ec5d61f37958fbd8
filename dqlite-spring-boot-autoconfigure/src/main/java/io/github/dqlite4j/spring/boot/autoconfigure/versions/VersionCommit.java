package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.transaction.annotation.Transactional;

/**
 * Commits the rows that a method has written as a new version, in the method's
 * transaction, so both are committed or neither. If there is no transaction, one is begun
 * as with {@link Transactional @Transactional}.
 * <p>
 * The version has no other rows. Those that were uncommitted before become a version of
 * the default author. A method that writes nothing makes no version.
 */
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
public @interface VersionCommit {

	/**
	 * The message of the commit.
	 * @return a text, which can contain expressions with the arguments of the method,
	 * such as <code>price list of #{#month}</code>
	 */
	String value();

}
