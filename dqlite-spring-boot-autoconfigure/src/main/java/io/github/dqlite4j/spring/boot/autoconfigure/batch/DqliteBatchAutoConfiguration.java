package io.github.dqlite4j.spring.boot.autoconfigure.batch;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.batch.jdbc.autoconfigure.BatchDataSource;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of Spring Batch for dqlite. Not
 * needed if the job repository has its own data source.
 */
@AutoConfiguration(after = DqliteDataSourceAutoConfiguration.class)
@ConditionalOnClass({ JobRepository.class, BatchDataSource.class })
@ConditionalOnBean(DqliteConnectionDetails.class)
public final class DqliteBatchAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(annotation = BatchDataSource.class)
	static WriteLockBeanPostProcessor dqliteJobRepositoryBeanPostProcessor(ObjectProvider<DataSource> dataSource) {
		return new WriteLockBeanPostProcessor(dataSource);
	}

	@Bean
	@ConditionalOnMissingBean(annotation = BatchDataSource.class)
	static CreateIsolationBeanPostProcessor dqliteBatchIsolationBeanPostProcessor(
			ObjectProvider<DqliteConnectionDetails> details) {
		return new CreateIsolationBeanPostProcessor(details);
	}

}
