package io.github.dqlite4j.hibernate.id;

import java.util.Properties;

import org.hibernate.boot.model.relational.Database;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.GeneratorCreationContext;
import org.hibernate.id.enhanced.DatabaseStructure;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Generates every ID with a separate statement, also for {@code insert … select} in HQL.
 * With an allocation size of 1, Hibernate would otherwise request the next value within
 * that statement, which the engine does not support.
 */
public final class RowByRowGenerator extends SequenceStyleGenerator {

	private static final long serialVersionUID = 1L;

	private final SequenceStyleGenerator generator;

	/**
	 * Create a generator that delegates to another one.
	 * @param generator the initialized generator
	 */
	RowByRowGenerator(SequenceStyleGenerator generator) {
		this.generator = generator;
	}

	@Override
	public boolean supportsBulkInsertionIdentifierGeneration() {
		return false;
	}

	@Override
	public Object generate(SharedSessionContractImplementor session, Object entity) {
		return this.generator.generate(session, entity);
	}

	@Override
	public void configure(GeneratorCreationContext context, Properties parameters) {
		// the delegate is configured, registered and initialized
	}

	@Override
	public void registerExportables(Database database) {
	}

	@Override
	public void initialize(SqlStringGenerationContext context) {
	}

	@Override
	public DatabaseStructure getDatabaseStructure() {
		return this.generator.getDatabaseStructure();
	}

	@Override
	public Type getIdentifierType() {
		return this.generator.getIdentifierType();
	}

	@Override
	public Optimizer getOptimizer() {
		return this.generator.getOptimizer();
	}

	@Override
	public @Nullable Class<?> getGeneratedType() {
		return this.generator.getGeneratedType();
	}

}
