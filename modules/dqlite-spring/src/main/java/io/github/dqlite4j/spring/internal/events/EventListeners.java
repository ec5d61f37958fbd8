package io.github.dqlite4j.spring.internal.events;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.util.ErrorHandler;
import org.springframework.util.ReflectionUtils;

/**
 * Calls the listeners of the application one after the other. Spring's own multicaster
 * only finds them: it would skip the rest when one fails, and lose the order if it has an
 * executor.
 */
final class EventListeners extends SimpleApplicationEventMulticaster {

	private final ApplicationContext context;

	/**
	 * Spring offers this method only to subclasses.
	 */
	private final Method finder = Objects
		.requireNonNull(ReflectionUtils.findMethod(AbstractApplicationEventMulticaster.class, "getApplicationListeners",
				ApplicationEvent.class, ResolvableType.class));

	EventListeners(ApplicationContext context, ErrorHandler failures) {
		this.context = context;
		ReflectionUtils.makeAccessible(this.finder);
		setErrorHandler(failures);
	}

	void deliver(Object event) {
		multicastEvent(new Delivery<>(this.context, event));
	}

	@Override
	@SuppressWarnings("unchecked")
	protected Collection<ApplicationListener<?>> getApplicationListeners(ApplicationEvent event, ResolvableType type) {
		Object multicaster = this.context.getBean(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME);
		if (multicaster instanceof AbstractApplicationEventMulticaster) {
			return (Collection<ApplicationListener<?>>) Objects
				.requireNonNull(ReflectionUtils.invokeMethod(this.finder, multicaster, event, type));
		}
		ApplicationListener<ApplicationEvent> all = this.context::publishEvent;
		return List.of(all);
	}

	/**
	 * A transactional listener would wait for a commit, but that of the event is over.
	 */
	@Override
	@SuppressWarnings("unchecked")
	protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent event) {
		if (listener instanceof TransactionalApplicationListener<?> waiting
				&& waiting.getTransactionPhase() != TransactionPhase.AFTER_ROLLBACK) {
			ApplicationListener<ApplicationEvent> now = ((TransactionalApplicationListener<ApplicationEvent>) waiting)::processEvent;
			super.invokeListener(now, event);
		}
		else {
			super.invokeListener(listener, event);
		}
	}

	/**
	 * Marks an event that has come from the log.
	 */
	@SuppressWarnings("serial")
	private static final class Delivery<T> extends PayloadApplicationEvent<T> {

		Delivery(Object source, T payload) {
			super(source, payload);
		}

	}

}
