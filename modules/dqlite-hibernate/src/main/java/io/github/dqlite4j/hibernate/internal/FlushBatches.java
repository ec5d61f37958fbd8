package io.github.dqlite4j.hibernate.internal;

import java.util.Map;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cfg.BatchSettings;
import org.hibernate.engine.jdbc.batch.internal.BatchBuilderImpl;
import org.hibernate.engine.jdbc.batch.internal.BatchBuilderInitiator;
import org.hibernate.engine.jdbc.batch.internal.BatchImpl;
import org.hibernate.engine.jdbc.batch.spi.Batch;
import org.hibernate.engine.jdbc.batch.spi.BatchBuilder;
import org.hibernate.engine.jdbc.batch.spi.BatchKey;
import org.hibernate.engine.jdbc.spi.JdbcCoordinator;
import org.hibernate.service.spi.ServiceContributor;
import org.hibernate.service.spi.ServiceRegistryImplementor;

/**
 * Lets the batches that Hibernate builds during a {@link Flush} wait for its end. A
 * builder of the application stays as it is.
 */
public final class FlushBatches implements ServiceContributor, StandardServiceInitiator<BatchBuilder> {

	@Override
	public void contribute(StandardServiceRegistryBuilder registry) {
		registry.addInitiator(this);
	}

	@Override
	public Class<BatchBuilder> getServiceInitiated() {
		return BatchBuilder.class;
	}

	@Override
	public BatchBuilder initiateService(Map<String, Object> settings, ServiceRegistryImplementor registry) {
		BatchBuilder builder = BatchBuilderInitiator.INSTANCE.initiateService(settings, registry);
		if (builder.getClass() != BatchBuilderImpl.class || settings.containsKey(BatchSettings.BUILDER)) {
			return builder;
		}
		return (key, size, statements, coordinator) -> {
			Flush flush = Flush.of(coordinator);
			if (flush == null && isForcedIncrement(key, coordinator)) {
				return new BatchImpl(key, statements.get(), 1, coordinator);
			}
			Batch batch = builder.buildBatch(key, size, statements, coordinator);
			return (flush != null) ? new WaitingBatch(batch, flush) : batch;
		};
	}

	/**
	 * That update is all the lock that {@code PESSIMISTIC_FORCE_INCREMENT} takes, so it
	 * must not wait in one of the batches that the starter switches on.
	 */
	private static boolean isForcedIncrement(BatchKey key, JdbcCoordinator coordinator) {
		return key.toLoggableString().endsWith("#UPDATE_VERSION") && coordinator.getJdbcSessionOwner()
			.getJdbcSessionContext()
			.getJdbcServices()
			.getDialect()
			.getSequenceSupport() == DqliteSequenceSupport.INSTANCE;
	}

}
