package io.github.dqlite4j.spring.boot.autoconfigure.batch;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.batch.jdbc.autoconfigure.BatchJdbcProperties;
import org.springframework.transaction.annotation.Isolation;

/**
 * With row locks, lets the job repository create executions with {@code READ_COMMITTED},
 * unless the application has chosen a level. Its default, {@code SERIALIZABLE}, would
 * take the whole lock at the start of each job and step.
 * {@link WriteLockBeanPostProcessor} keeps creations apart instead.
 */
final class CreateIsolationBeanPostProcessor implements BeanPostProcessor {

	private final ObjectProvider<DqliteConnectionDetails> details;

	CreateIsolationBeanPostProcessor(ObjectProvider<DqliteConnectionDetails> details) {
		this.details = details;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof BatchJdbcProperties properties && properties.getIsolationLevelForCreate() == null
				&& hasRowLocks()) {
			properties.setIsolationLevelForCreate(Isolation.READ_COMMITTED);
		}
		return bean;
	}

	private boolean hasRowLocks() {
		DqliteConnectionDetails unique = this.details.getIfUnique();
		return unique != null && unique.getConnectionOptions().rowLocks();
	}

}
