package io.github.dqlite4j.spring.boot.autoconfigure.batch;

import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.internal.libraries.BatchTables;
import io.github.dqlite4j.spring.internal.libraries.LibraryDatabase;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.repository.dao.jdbc.JdbcJobInstanceDao;
import org.springframework.batch.core.repository.support.SimpleJobRepository;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.incrementer.AbstractColumnMaxValueIncrementer;
import org.springframework.jdbc.support.incrementer.AbstractDataFieldMaxValueIncrementer;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Fits a job repository on dqlite to its tables, and keeps it from taking the whole lock
 * at the start of each job and step. It changes the finished repository, because that is
 * all that Boot's configuration, the annotations and a subclass of Batch's configuration
 * have in common.
 */
final class JobRepositoryPostProcessor implements BeanPostProcessor {

	private static final List<String> INCREMENTERS = List.of("jobInstanceDao.jobInstanceIncrementer",
			"jobExecutionDao.jobExecutionIncrementer", "stepExecutionDao.stepExecutionIncrementer");

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Object proxy = bean;
		// the application's aspects may have wrapped it
		while (proxy instanceof JobRepository && proxy instanceof Advised advised) {
			proxy = AopProxyUtils.getSingletonTarget(advised);
			if (proxy instanceof SimpleJobRepository repository) {
				fit(advised, new DirectFieldAccessor(repository));
			}
		}
		return bean;
	}

	private static void fit(Advised proxy, DirectFieldAccessor repository) {
		// the incrementer has the data source in all versions of Batch
		if (!(repository.getPropertyValue("jobInstanceDao") instanceof JdbcJobInstanceDao) || !(repository
			.getPropertyValue(INCREMENTERS.get(0)) instanceof AbstractDataFieldMaxValueIncrementer ids)) {
			return;
		}
		JdbcOperations jdbc = new JdbcTemplate(Objects.requireNonNull(ids.getDataSource()));
		ConnectionOptions options = LibraryDatabase.optionsOf(jdbc);
		if (options == null || options.verbatim()) {
			return;
		}
		BatchTables.widen(jdbc, options, String.valueOf(repository.getPropertyValue("jobInstanceDao.tablePrefix")));
		for (String field : INCREMENTERS) {
			if (repository.getPropertyValue(field) instanceof AbstractColumnMaxValueIncrementer counter) {
				repository.setPropertyValue(field, BatchTables.tableOrSequence(jdbc, counter));
			}
		}
		for (Advisor advisor : proxy.getAdvisors()) {
			if (advisor.getAdvice() instanceof TransactionInterceptor transactions) {
				readCommitted(transactions);
			}
		}
		// inside the transaction advice
		proxy.addAdvice(new JobRepositoryLocks(jdbc));
	}

	/**
	 * A higher level takes the whole lock. {@link JobRepositoryLocks} keeps creations
	 * apart instead.
	 */
	private static void readCommitted(TransactionInterceptor transactions) {
		TransactionAttributeSource source = transactions.getTransactionAttributeSource();
		if (source != null) {
			transactions.setTransactionAttributeSource((method, type) -> {
				TransactionAttribute attribute = source.getTransactionAttribute(method, type);
				return (attribute != null) ? new AtMostReadCommitted(attribute) : null;
			});
		}
	}

	private static final class AtMostReadCommitted extends DelegatingTransactionAttribute {

		private static final long serialVersionUID = 1L;

		AtMostReadCommitted(TransactionAttribute attribute) {
			super(attribute);
		}

		@Override
		public int getIsolationLevel() {
			return Math.min(super.getIsolationLevel(), ISOLATION_READ_COMMITTED);
		}

	}

}
