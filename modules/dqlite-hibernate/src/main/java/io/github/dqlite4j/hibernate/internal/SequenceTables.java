package io.github.dqlite4j.hibernate.internal;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.Namespace;
import org.hibernate.boot.model.relational.Sequence;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;

/**
 * Continues the tables that stand for sequences in a schema for MySQL, such as
 * {@code pet_SEQ (next_val)}. Hibernate would update them in a second transaction, which
 * a database with one write lock does not allow. So each gets a sequence of its name,
 * once, before the schema is validated. Only the mapping knows its increment.
 */
public final class SequenceTables implements Integrator {

	private static final String TABLES = """
			select t.name from sqlite_schema t where t.type = 'table' and t.sql like '%next_val%'
			and (select group_concat(lower(name)) from pragma_table_info(t.name)) = 'next_val'""";

	@Override
	public void integrate(Metadata metadata, BootstrapContext context, SessionFactoryImplementor factory) {
		Map<String, Sequence> sequences = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (Namespace namespace : metadata.getDatabase().getNamespaces()) {
			namespace.getSequences().forEach((each) -> sequences.put(each.getName().getSequenceName().getText(), each));
		}
		if (!sequences.isEmpty()
				&& metadata.getDatabase().getDialect().getSequenceSupport() == DqliteSequenceSupport.INSTANCE) {
			BootConnection.use(factory, "look for tables that stand for sequences",
					(connection) -> createSequences(connection, sequences));
		}
	}

	private static void createSequences(Connection connection, Map<String, Sequence> sequences) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			List<String> tables = new ArrayList<>();
			try (ResultSet rows = statement.executeQuery(TABLES)) {
				while (rows.next()) {
					tables.add(rows.getString(1));
				}
			}
			for (String table : tables) {
				Sequence sequence = sequences.get(table);
				if (sequence != null) {
					statement.execute(
							"create sequence if not exists %1$s start with (select coalesce(max(next_val), %2$s) from %1$s) increment by %3$s"
								.formatted(Quoting.name(table), sequence.getInitialValue(),
										sequence.getIncrementSize()));
				}
			}
		}
		if (!connection.getAutoCommit()) {
			connection.commit();
		}
	}

}
