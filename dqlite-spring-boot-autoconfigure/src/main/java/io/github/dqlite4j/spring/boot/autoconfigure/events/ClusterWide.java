package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a record that {@link ClusterEvents} can publish to all instances. It is found
 * in the packages of the application, or named by {@link ImportClusterEvents}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ClusterWide {

	/**
	 * The name by which instances know the type. The default is the name of the class.
	 * @return the name
	 */
	String value() default "";

}
