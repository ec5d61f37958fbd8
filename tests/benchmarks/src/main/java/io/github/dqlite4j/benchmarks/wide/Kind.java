package io.github.dqlite4j.benchmarks.wide;

import java.sql.SQLException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A kind of work, which is a row of the table.
 *
 * @param name its name in the table, which begins with the API unless that is JDBC
 * @param api the way to the database
 * @param work one operation
 * @param check for work that changes rows, a query whose answer shows the changes
 */
public record Kind(String name, Api api, Work work, @Nullable String check) {

	/**
	 * Return work through JDBC.
	 */
	public static Kind jdbc(String name, JdbcWork work) {
		return new Kind(name, Api.JDBC, (client, draw) -> work.run(client.jdbc(), draw), null);
	}

	/**
	 * Return a query through JDBC, whose rows must have a definite order.
	 */
	public static Kind query(String name, String sql, Function<Draw, List<?>> parameters) {
		return jdbc(name, (jdbc, draw) -> jdbc.query(sql, parameters.apply(draw).toArray()));
	}

	/**
	 * Return a query without parameters.
	 */
	public static Kind query(String name, String sql) {
		return query(name, sql, (draw) -> List.of());
	}

	/**
	 * Return work with a bean of the JPA application, such as a repository.
	 */
	public static <B> Kind jpa(String name, Class<B> bean, BiFunction<B, Draw, @Nullable Object> work) {
		return new Kind("JPA " + name, Api.JPA, (client, draw) -> work.apply(client.bean(bean), draw), null);
	}

	/**
	 * Return work with a bean of the JPA application, inside one transaction.
	 */
	public static <B> Kind jpaTransaction(String name, Class<B> bean, BiFunction<B, Draw, @Nullable Object> work) {
		return new Kind("JPA " + name, Api.JPA,
				(client, draw) -> client.inJpaTransaction(() -> work.apply(client.bean(bean), draw)), null);
	}

	/**
	 * Return work through R2DBC.
	 */
	public static Kind r2dbc(String name, R2dbcWork work) {
		return clientsOfR2dbc(name, 1, 1, work);
	}

	/**
	 * Return work whose operation is that several clients each repeat something.
	 */
	public static Kind clientsOfR2dbc(String name, int clients, int repeats, R2dbcWork work) {
		return new Kind("R2DBC " + name, Api.R2DBC, (client, draw) -> client.withR2dbc(clients, repeats, work, draw),
				null);
	}

	/**
	 * Return work whose operation is that several threads each repeat something. What
	 * that returns must not depend on their order.
	 */
	public static Kind clientsOfJdbc(String name, int clients, int repeats, JdbcWork work) {
		return new Kind(name, Api.JDBC, (client, draw) -> client.inThreads(clients, repeats, work, draw), null);
	}

	/**
	 * Declare that this work changes rows. Both sides then run exactly the same
	 * operations, and must agree on a query afterwards.
	 */
	public Kind checkedBy(String query) {
		return new Kind(this.name, this.api, this.work, query);
	}

	/**
	 * The ways to a database.
	 */
	public enum Api {

		JDBC, JPA, R2DBC

	}

	/**
	 * An operation, which returns an answer that {@link Answers} can compare.
	 */
	@FunctionalInterface
	public interface Work {

		/**
		 * Run the operation.
		 */
		@Nullable Object run(Client client, Draw draw) throws Exception;

	}

	/**
	 * An operation on one connection of JDBC.
	 */
	@FunctionalInterface
	public interface JdbcWork {

		/**
		 * Run the operation.
		 */
		Object run(Jdbc jdbc, Draw draw) throws SQLException;

	}

	/**
	 * An operation on one connection of R2DBC.
	 */
	@FunctionalInterface
	public interface R2dbcWork {

		/**
		 * Return the operation, which runs when it is subscribed.
		 */
		Mono<?> run(R2dbc r2dbc, Draw draw);

	}

}
