package io.github.dqlite4j.hibernate.id;

import java.util.Map;
import java.util.Properties;

import org.hibernate.cfg.MappingSettings;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.generator.GeneratorCreationContext;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.id.enhanced.TableGenerator;

/**
 * Generates the IDs of {@code GenerationType.TABLE} from a sequence. Hibernate's own
 * generator updates its table in a second transaction, which would wait forever for the
 * first one, because a database has only one write lock.
 * <p>
 * Every segment of the table becomes a sequence named after the table and the segment,
 * joined by an underscore, with the same initial value and allocation size.
 */
public final class TableSequenceGenerator extends SequenceStyleGenerator {

	private static final long serialVersionUID = 1L;

	private TableSequenceGenerator() {
	}

	/**
	 * Create the replacement for a generator.
	 * @param generator the generator that was configured for a table
	 * @param context the creation context of Hibernate
	 * @return the initialized generator
	 */
	static TableSequenceGenerator of(TableGenerator generator, GeneratorCreationContext context) {
		Properties parameters = new Properties();
		parameters.setProperty(SEQUENCE_PARAM, "`" + sequenceName(generator) + "`");
		parameters.setProperty(INITIAL_PARAM, Integer.toString(generator.getInitialValue()));
		parameters.setProperty(INCREMENT_PARAM, Integer.toString(generator.getIncrementSize()));
		Map<String, Object> settings = context.getServiceRegistry()
			.requireService(ConfigurationService.class)
			.getSettings();
		Object optimizer = settings.get(MappingSettings.PREFERRED_POOLED_OPTIMIZER);
		if (optimizer != null) {
			parameters.setProperty(MappingSettings.PREFERRED_POOLED_OPTIMIZER, optimizer.toString());
		}
		TableSequenceGenerator sequence = new TableSequenceGenerator();
		sequence.configure(context, parameters);
		sequence.registerExportables(context.getDatabase());
		sequence.initialize(context.getSqlStringGenerationContext());
		return sequence;
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * The next value of a sequence requires a separate statement.
	 */
	@Override
	public boolean supportsBulkInsertionIdentifierGeneration() {
		return false;
	}

	/**
	 * The name is quoted, because a segment can have any name. A dot would separate a
	 * schema.
	 */
	private static String sequenceName(TableGenerator generator) {
		String table = generator.getTableName();
		String name = table.substring(table.lastIndexOf('.') + 1) + "_" + generator.getSegmentValue();
		return name.replaceAll("[`\"\\[\\]]", "").replace('.', '_');
	}

}
