package io.github.dqlite4j.spring.internal.data;

import java.util.function.Function;
import java.util.function.Supplier;

import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.relational.core.sql.Segment;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.r2dbc.core.PreparedOperation;

/**
 * Applies {@link ExactLike} to the statements that Spring Data generates for dqlite.
 */
public final class ExactLikeBeanPostProcessor implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		return (bean instanceof DatabaseClient client
				&& DqliteConnectionFactoryProvider.DRIVER.equals(client.getConnectionFactory().getMetadata().getName()))
						? new Client(client) : bean;
	}

	private record Client(DatabaseClient delegate) implements DatabaseClient {

		@Override
		public GenericExecuteSpec sql(Supplier<String> sql) {
			if (sql instanceof PreparedOperation<?> operation && operation.getSource() instanceof Segment) {
				return this.delegate.sql(ExactLike.of(operation));
			}
			return this.delegate.sql(sql);
		}

		@Override
		public GenericExecuteSpec sql(String sql) {
			return this.delegate.sql(sql);
		}

		@Override
		public ConnectionFactory getConnectionFactory() {
			return this.delegate.getConnectionFactory();
		}

		@Override
		public <T> Mono<T> inConnection(Function<Connection, Mono<T>> action) {
			return this.delegate.inConnection(action);
		}

		@Override
		public <T> Flux<T> inConnectionMany(Function<Connection, Flux<T>> action) {
			return this.delegate.inConnectionMany(action);
		}

	}

}
