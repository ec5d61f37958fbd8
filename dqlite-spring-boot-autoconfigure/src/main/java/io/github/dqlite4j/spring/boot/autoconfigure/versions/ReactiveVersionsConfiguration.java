package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import io.github.dqlite4j.r2dbc.internal.JdbcAccess;
import io.github.dqlite4j.spring.internal.versions.ConnectionFactoryRouting;
import io.github.dqlite4j.versions.Author;
import io.r2dbc.spi.ConnectionFactory;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;

/**
 * The {@link ReactiveVersionsTemplate} of an application with R2DBC.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({ JdbcAccess.class, ConnectionFactory.class, DatabaseClient.class })
@ConditionalOnBean(type = "io.r2dbc.spi.ConnectionFactory")
class ReactiveVersionsConfiguration {

	@Bean
	static ConnectionFactoryRouting dqliteConnectionFactoryRouting() {
		return new ConnectionFactoryRouting();
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean
	@DependsOnDatabaseInitialization
	ReactiveVersionsTemplate dqliteReactiveVersions(ConnectionFactory connectionFactory, AuthorProvider authors,
			ApplicationEventPublisher publisher) {
		Mono<Author> author = (authors instanceof SecurityAuthorProvider security)
				? ReactiveSecurityContextHolder.getContext()
					.map(security::authorOf)
					.defaultIfEmpty(security.otherwise())
				: Mono.fromSupplier(authors::getAuthor);
		return new ReactiveVersionsTemplate(connectionFactory, author, publisher);
	}

}
