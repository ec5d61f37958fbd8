package io.github.dqlite4j.hibernate.internal;

import java.sql.PreparedStatement;

import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.EventType;
import org.hibernate.id.insert.GetGeneratedKeysDelegate;
import org.hibernate.persister.entity.EntityPersister;

/**
 * Asks for a generated ID by the name of its column, which need not be the primary key of
 * the table. Hibernate's own way to ask by name would also read all other generated
 * values with RETURNING, and miss those that a trigger sets.
 */
public final class IdColumnDelegate extends GetGeneratedKeysDelegate {

	private final String[] columns;

	/**
	 * Create the delegate for the inserts of an entity.
	 */
	public IdColumnDelegate(EntityPersister persister) {
		super(persister, true, EventType.INSERT);
		this.columns = persister.getRootTableKeyColumnNames().clone();
		for (int i = 0; i < this.columns.length; i++) {
			this.columns[i] = new SqlTokens(this.columns[i]).takeName();
		}
	}

	@Override
	public PreparedStatement prepareStatement(String sql, SharedSessionContractImplementor session) {
		// the driver knows which part of a composite key is generated
		return (this.columns.length != 1) ? super.prepareStatement(sql, session)
				: session.getJdbcCoordinator().getMutationStatementPreparer().prepareStatement(sql, this.columns);
	}

}
