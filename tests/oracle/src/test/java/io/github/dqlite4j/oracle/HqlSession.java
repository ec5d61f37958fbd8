package io.github.dqlite4j.oracle;

import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.query.CommonQueryContract;

/**
 * Asks cases in HQL, with the dialect that Hibernate chooses for the database.
 */
final class HqlSession extends Session {

	private final SessionFactory factory;

	HqlSession(Database database, Scenario scenario) throws SQLException {
		super(database, scenario);
		this.factory = database.hibernate();
	}

	@Override
	void create(Scenario scenario) throws SQLException {
		Table written = scenario.tables().get(0);
		Table generated = scenario.tables().get(1);
		dropTables();
		this.listener.announce("(Hibernate creates the tables)");
		this.connection.commit();
		this.factory.getSchemaManager().create(false);
		execute("drop table t");
		create(written);
		for (String index : generated.indexDefinitions()) {
			execute(index);
		}
		try (StatelessSession session = open()) {
			for (int id = 1; id <= generated.rows().size(); id++) {
				Map<String, Object> values = new HashMap<>();
				generated.rows().get(id - 1).forEach((column, value) -> values.put(column.name(), value.value()));
				this.listener.announce("(Hibernate inserts row " + id + ")");
				session.insert(new Item.Generated(id, values));
			}
		}
	}

	private StatelessSession open() {
		return this.factory.openStatelessSession(this.connection);
	}

	@Override
	List<List<String>> ask(Node statement, boolean classic) throws SQLException {
		this.listener.announce(statement.describe());
		AtomicInteger position = new AtomicInteger();
		String hql = statement.write((parameter) -> "?" + position.incrementAndGet());
		List<Node> columns = Case.results(statement);
		try (StatelessSession session = open()) {
			if (columns.isEmpty()) {
				return List.of(List.of("changed " + bind(session.createMutationQuery(hql), statement).executeUpdate()));
			}
			List<List<String>> rows = new ArrayList<>();
			for (Object result : bind(session.createSelectionQuery(hql, Object.class), statement).getResultList()) {
				List<String> row = new ArrayList<>();
				for (Object value : (result instanceof Object[] values) ? values : new Object[] { result }) {
					row.add(Answer.cell(inZone(value), columns.get(row.size()).type()));
				}
				rows.add(row);
			}
			return rows;
		}
	}

	/**
	 * On PostgreSQL, Hibernate moves a calculated time that the JVM's zone skips.
	 */
	private static Object inZone(Object value) {
		return (value instanceof LocalDateTime time) ? time.atZone(ZoneId.systemDefault()).toLocalDateTime() : value;
	}

	private static <Q extends CommonQueryContract> Q bind(Q query, Node statement) {
		int position = 1;
		for (Node parameter : statement.parameters()) {
			query.setParameter(position++, parameter.value());
		}
		return query;
	}

}
