package io.github.dqlite4j.hibernate.internal;

import java.sql.PreparedStatement;

import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.EventType;
import org.hibernate.generator.values.internal.GeneratedValuesHelper;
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
		// of a composite key, these are only the generated parts
		this.columns = this.jdbcValuesMappingProducer.getResultBuilders()
			.stream()
			.map((result) -> GeneratedValuesHelper.getActualGeneratedModelPart(result.getModelPart()))
			.map((part) -> new SqlTokens(part.getSelectionExpression()).takeName())
			.toArray(String[]::new);
	}

	@Override
	public PreparedStatement prepareStatement(String sql, SharedSessionContractImplementor session) {
		return session.getJdbcCoordinator().getMutationStatementPreparer().prepareStatement(sql, this.columns);
	}

}
