package io.github.dqlite4j.spring.internal.instances;

import java.util.stream.Stream;

import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.server.session.InMemoryWebSessionStore;

/**
 * Finds sessions in the memory of a WebFlux application, once it has stored one.
 */
public final class WebFluxSessionDetector implements Detector {

	private volatile boolean used;

	@Override
	public Stream<PerInstanceItem> find(Singletons beans) {
		if (beans.contains("org.springframework.session.ReactiveMapSessionRepository")
				|| beans.ofType(DefaultWebSessionManager.class)
					.anyMatch((manager) -> manager.getSessionStore() instanceof InMemoryWebSessionStore store
							&& !store.getSessions().isEmpty())) {
			this.used = true;
		}
		if (!this.used) {
			return Stream.empty();
		}
		return Stream.of(new PerInstanceItem(PerInstanceCheck.SESSIONS,
				"Only the instance that made a session knows it.",
				"Use Spring Session with a shared ReactiveSessionRepository, or turn on sticky sessions in the load balancer and mark this as intended."));
	}

}
