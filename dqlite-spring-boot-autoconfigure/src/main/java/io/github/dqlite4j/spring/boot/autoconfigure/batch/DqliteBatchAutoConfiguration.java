package io.github.dqlite4j.spring.boot.autoconfigure.batch;

import org.springframework.batch.core.repository.JobRepository;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of Spring Batch for dqlite.
 */
@AutoConfiguration
@ConditionalOnClass({ JobRepository.class, JdbcOperations.class })
public final class DqliteBatchAutoConfiguration {

	@Bean
	static JobRepositoryPostProcessor dqliteJobRepositoryBeanPostProcessor() {
		return new JobRepositoryPostProcessor();
	}

}
