package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Import;

/**
 * Declares {@link ClusterWide} records from outside the packages of the application. Put
 * it on a configuration class.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Import(EventTypes.Registrar.class)
public @interface ImportClusterEvents {

	/**
	 * The records. One without {@link ClusterWide} has the name of its class.
	 * @return the records
	 */
	Class<? extends Record>[] value();

}
