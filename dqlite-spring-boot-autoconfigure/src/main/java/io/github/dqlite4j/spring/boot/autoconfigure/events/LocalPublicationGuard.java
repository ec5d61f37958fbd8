package io.github.dqlite4j.spring.boot.autoconfigure.events;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.core.ResolvableType;

/**
 * Refuses a declared record in {@code ApplicationEventPublisher.publishEvent}, before any
 * other listener gets it.
 */
record LocalPublicationGuard(EventTypes types) implements GenericApplicationListener {

	@Override
	public boolean supportsEventType(ResolvableType type) {
		Class<?> payload = type.getGeneric().toClass();
		return type.toClass() == PayloadApplicationEvent.class
				&& (this.types.contains(payload) || payload.isAnnotationPresent(ClusterWide.class));
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		throw new IllegalArgumentException(((PayloadApplicationEvent<?>) event).getPayload().getClass().getName()
				+ " is a @ClusterWide record, but ApplicationEventPublisher would deliver it to this instance only."
				+ " Publish it with the bean ClusterEvents or ReactiveClusterEvents.");
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
