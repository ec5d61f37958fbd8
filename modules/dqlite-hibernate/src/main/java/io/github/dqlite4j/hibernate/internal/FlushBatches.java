package io.github.dqlite4j.hibernate.internal;

import java.util.Map;

import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cfg.BatchSettings;
import org.hibernate.engine.jdbc.batch.internal.BatchBuilderImpl;
import org.hibernate.engine.jdbc.batch.internal.BatchBuilderInitiator;
import org.hibernate.engine.jdbc.batch.spi.Batch;
import org.hibernate.engine.jdbc.batch.spi.BatchBuilder;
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
			Batch batch = builder.buildBatch(key, size, statements, coordinator);
			Flush flush = Flush.of(coordinator);
			return (flush != null) ? new WaitingBatch(batch, flush) : batch;
		};
	}

}
