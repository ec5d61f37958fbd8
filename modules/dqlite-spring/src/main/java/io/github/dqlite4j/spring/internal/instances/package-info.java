/**
 * Tells an application which of its parts assume a single instance. After each round of
 * the cluster monitor, {@code PerInstanceCheck} asks {@code InstanceCount} whether there
 * are several, runs each {@code Detector}, and logs what is new.
 * {@code ScheduledMethodCheck} finds the jobs for which a start is refused.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.instances;

import org.jspecify.annotations.NullMarked;
