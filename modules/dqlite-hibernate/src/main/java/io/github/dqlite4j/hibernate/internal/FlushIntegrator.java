package io.github.dqlite4j.hibernate.internal;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import io.github.dqlite4j.jdbc.internal.dispatch.PendingWrites;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.internal.DefaultAutoFlushEventListener;
import org.hibernate.event.internal.DefaultFlushEventListener;
import org.hibernate.event.internal.PostDeleteEventListenerStandardImpl;
import org.hibernate.event.internal.PostInsertEventListenerStandardImpl;
import org.hibernate.event.internal.PostUpdateEventListenerStandardImpl;
import org.hibernate.event.service.spi.EventListenerGroup;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostDeleteEvent;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.integrator.spi.Integrator;

/**
 * Lets Hibernate's own listeners execute each flush as a {@link Flush}. Those of the
 * application stay as they are.
 * <p>
 * A callback such as {@code @PostRemove} may erase a file, so the waiting batches run,
 * and can fail, before it. {@code requiresPostCommitHandling} tells whether an entity has
 * that callback.
 */
public final class FlushIntegrator implements Integrator {

	@Override
	public void integrate(Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
		if (metadata.getDatabase().getDialect().getSequenceSupport() == DqliteSequenceSupport.INSTANCE) {
			EventListenerRegistry registry = factory.getEventListenerRegistry();
			replace(registry.getEventListenerGroup(EventType.FLUSH), DefaultFlushEventListener.class, new Explicit());
			replace(registry.getEventListenerGroup(EventType.AUTO_FLUSH), DefaultAutoFlushEventListener.class,
					new Automatic());
			replace(registry.getEventListenerGroup(EventType.POST_INSERT), PostInsertEventListenerStandardImpl.class,
					new PostPersist());
			replace(registry.getEventListenerGroup(EventType.POST_UPDATE), PostUpdateEventListenerStandardImpl.class,
					new PostUpdate());
			replace(registry.getEventListenerGroup(EventType.POST_DELETE), PostDeleteEventListenerStandardImpl.class,
					new PostRemove());
		}
	}

	private static <T> void replace(EventListenerGroup<T> group, Class<? extends T> standard, T replacement) {
		List<T> listeners = new ArrayList<>();
		group.fireEventOnEachListener(listeners,
				(listener, all) -> all.add((listener.getClass() == standard) ? replacement : listener));
		group.clearListeners();
		listeners.forEach(group::appendListener);
	}

	private static final class PostPersist extends PostInsertEventListenerStandardImpl {

		@Override
		public void onPostInsert(PostInsertEvent event) {
			if (requiresPostCommitHandling(event.getPersister())) {
				PendingWrites.require();
			}
			super.onPostInsert(event);
		}

	}

	private static final class PostUpdate extends PostUpdateEventListenerStandardImpl {

		@Override
		public void onPostUpdate(PostUpdateEvent event) {
			if (requiresPostCommitHandling(event.getPersister())) {
				PendingWrites.require();
			}
			super.onPostUpdate(event);
		}

	}

	/**
	 * Also executes the delete itself, which may find a stale version.
	 */
	private static final class PostRemove extends PostDeleteEventListenerStandardImpl {

		@Override
		public void onPostDelete(PostDeleteEvent event) {
			if (requiresPostCommitHandling(event.getPersister())) {
				event.getSession().getJdbcCoordinator().executeBatch();
				PendingWrites.require();
			}
			super.onPostDelete(event);
		}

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
