package io.github.dqlite4j.hibernate.internal;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.internal.DefaultAutoFlushEventListener;
import org.hibernate.event.internal.DefaultFlushEventListener;
import org.hibernate.event.service.spi.EventListenerGroup;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.integrator.spi.Integrator;

/**
 * Lets Hibernate's own listeners execute each flush as a {@link Flush}. Those of the
 * application stay as they are.
 */
public final class FlushIntegrator implements Integrator {

	@Override
	public void integrate(Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
		if (metadata.getDatabase().getDialect().getSequenceSupport() == DqliteSequenceSupport.INSTANCE) {
			EventListenerRegistry registry = factory.getEventListenerRegistry();
			replace(registry.getEventListenerGroup(EventType.FLUSH), DefaultFlushEventListener.class, new Explicit());
			replace(registry.getEventListenerGroup(EventType.AUTO_FLUSH), DefaultAutoFlushEventListener.class,
					new Automatic());
		}
	}

	private static <T> void replace(EventListenerGroup<T> group, Class<? extends T> standard, T replacement) {
		List<T> listeners = new ArrayList<>();
		group.fireEventOnEachListener(listeners,
				(listener, all) -> all.add((listener.getClass() == standard) ? replacement : listener));
		group.clearListeners();
		listeners.forEach(group::appendListener);
	}

	private static final class Explicit extends DefaultFlushEventListener {

		@Override
		protected void performExecutions(EventSource session) {
			Flush.run(session, () -> super.performExecutions(session));
		}

	}

	private static final class Automatic extends DefaultAutoFlushEventListener {

		@Override
		protected void performExecutions(EventSource session) {
			Flush.run(session, () -> super.performExecutions(session));
		}

	}

}
