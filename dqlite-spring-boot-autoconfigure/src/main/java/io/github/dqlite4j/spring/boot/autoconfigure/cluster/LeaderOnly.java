package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs a method only on the instance whose embedded node is the leader. On other
 * instances, a call does nothing. Typically used together with
 * {@link Scheduled @Scheduled}. A method that returns a {@code Mono} or a {@code Flux} is
 * called for each subscriber on the leader, and is empty on other instances.
 * <p>
 * A running method is not stopped when the leader changes, so the next leader may run it
 * at the same time.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LeaderOnly {

}
