package io.github.dqlite4j.hibernate.id;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.id.BulkInsertionCapableIdentifierGenerator;
import org.hibernate.id.OptimizableGenerator;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Generates every ID with a separate statement, also for {@code insert … select} in HQL.
 * With an allocation size of 1, Hibernate would otherwise request the next value within
 * that statement, which the engine does not support.
 */
public final class RowByRowGenerator implements OptimizableGenerator, BulkInsertionCapableIdentifierGenerator {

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
	public Optimizer getOptimizer() {
		return this.generator.getOptimizer();
	}

	@Override
	public @Nullable Class<?> getGeneratedType() {
		return this.generator.getGeneratedType();
	}

}
