package io.github.dqlite4j.spring.internal.instances;

import java.util.stream.Stream;

import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;

/**
 * Finds HTTP sessions in the memory of a servlet container. Every container could keep
 * them, so they count only once the application has made one.
 */
public final class ServletSessionDetector implements Detector, HttpSessionListener {

	private volatile boolean used;

	@Override
	public void sessionCreated(HttpSessionEvent event) {
		// some stores of Spring Session tell the listeners of their sessions too
		if (!event.getSession().getClass().getName().startsWith("org.springframework.session.")) {
			this.used = true;
		}
	}

	@Override
	public Stream<PerInstanceItem> find(Singletons beans) {
		boolean inMap = beans.contains("org.springframework.session.MapSessionRepository");
		if (!this.used && !inMap) {
			return Stream.empty();
		}
		return Stream.of(new PerInstanceItem(PerInstanceCheck.SESSIONS,
				"Only the instance that made a session knows it.",
				(inMap ? "Replace the MapSessionRepository by" : "Add")
						+ " spring-boot-starter-session-jdbc, and set spring.session.jdbc.initialize-schema=always."));
	}

}
