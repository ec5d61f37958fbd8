package io.github.dqlite4j.hibernate;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.hibernate.function.CastPatterns;
import io.github.dqlite4j.hibernate.function.DqliteFunctions;
import io.github.dqlite4j.hibernate.id.DqliteSequenceInformationExtractor;
import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import io.github.dqlite4j.hibernate.internal.AnyCaseExtractor;
import io.github.dqlite4j.hibernate.internal.InetJdbcType;
import io.github.dqlite4j.hibernate.internal.WideningTableMigrator;
import io.github.dqlite4j.hibernate.json.JsonAggregateSupport;
import io.github.dqlite4j.hibernate.json.JsonFunctions;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import org.hibernate.HibernateException;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.NullOrdering;
import org.hibernate.dialect.aggregate.AggregateSupport;
import org.hibernate.dialect.identity.IdentityColumnSupport;
import org.hibernate.dialect.lock.spi.LockingSupport;
import org.hibernate.dialect.sequence.SequenceSupport;
import org.hibernate.dialect.temptable.TemporaryTableExporter;
import org.hibernate.dialect.temptable.TemporaryTableStrategy;
import org.hibernate.dialect.unique.UniqueDelegate;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.hibernate.mapping.Table;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.spi.RuntimeModelCreationContext;
import org.hibernate.persister.entity.mutation.EntityMutationTarget;
import org.hibernate.query.sqm.CastType;
import org.hibernate.query.sqm.TrimSpec;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableInsertStrategy;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableMutationStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableInsertStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategy;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.model.MutationOperation;
import org.hibernate.sql.model.internal.OptionalTableUpdate;
import org.hibernate.tool.schema.extract.spi.ExtractionContext;
import org.hibernate.tool.schema.extract.spi.InformationExtractor;
import org.hibernate.tool.schema.extract.spi.SequenceInformationExtractor;
import org.hibernate.tool.schema.spi.Exporter;
import org.hibernate.tool.schema.spi.TableMigrator;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.spi.JdbcTypeRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Hibernate dialect for dqlite with the dqlite JDBC driver.
 * <p>
 * Column types are described in {@link ColumnTypes}. Dates and times are stored as ISO
 * text, which SQLite's functions can read.
 */
public class DqliteDialect extends TextTemporalDialect {

	/**
	 * The columns of a result whose JDBC type does not tell their class, as with
	 * PostgreSQL's driver.
	 */
	private static final Map<Map.Entry<String, Integer>, Integer> RESULT_TYPES = Map.of(Map.entry("bool", SqlTypes.BIT),
			SqlTypes.BOOLEAN, Map.entry("bytea", SqlTypes.BINARY), SqlTypes.VARBINARY,
			Map.entry("timestamptz", SqlTypes.TIMESTAMP), SqlTypes.TIMESTAMP_UTC, Map.entry("interval", SqlTypes.OTHER),
			SqlTypes.VARCHAR);

	// clusters with other builds of the engine may have an older SQLite
	private static final DatabaseVersion MINIMUM_VERSION = DatabaseVersion.make(3, 40);

	private final UniqueDelegate uniqueDelegate = new UniqueIndexDelegate(this);

	private final Exporter<Table> tableExporter = new DqliteTableExporter(this);

	private final boolean verbatim;

	private final boolean rowLocks;

	private final boolean abortOnError;

	static {
		GeneratedSql.recognizeWith(GeneratedStatements::isOneRunning);
	}

	/**
	 * Create a dialect for the oldest supported version of SQLite, and the driver's
	 * defaults.
	 */
	public DqliteDialect() {
		super(MINIMUM_VERSION);
		this.verbatim = false;
		this.rowLocks = true;
		this.abortOnError = true;
	}

	/**
	 * Create a dialect for the version of SQLite behind a connection.
	 * @param info the database metadata from Hibernate
	 */
	public DqliteDialect(DialectResolutionInfo info) {
		super(info);
		ConnectionOptions options = options(info.getDatabaseMetadata());
		this.verbatim = options != null && options.verbatim();
		this.rowLocks = options == null || options.rowLocks();
		this.abortOnError = options == null || options.abortOnError();
	}

	private static @Nullable ConnectionOptions options(@Nullable DatabaseMetaData database) {
		try {
			return (database != null && database.getConnection().isWrapperFor(DqliteConnection.class))
					? database.getConnection().unwrap(DqliteConnection.class).options() : null;
		}
		catch (SQLException ex) {
			throw new HibernateException("The options of the connection can't be read", ex);
		}
	}

	/**
	 * Let entities be validated against views such as {@code dolt_log}.
	 */
	@Override
	public void augmentRecognizedTableTypes(List<String> types) {
		types.add("SYSTEM VIEW");
	}

	@Override
	protected DatabaseVersion getMinimumSupportedVersion() {
		return MINIMUM_VERSION;
	}

	@Override
	public NullOrdering getNullOrdering() {
		return NullOrdering.GREATEST;
	}

	@Override
	public LockingSupport getLockingSupport() {
		return this.rowLocks ? ROW_LOCKS : ONE_LOCK;
	}

	@Override
	protected String columnType(int sqlTypeCode) {
		return ColumnTypes.columnType(sqlTypeCode);
	}

	@Override
	protected String castType(int sqlTypeCode) {
		return ColumnTypes.castType(sqlTypeCode);
	}

	@Override
	protected String narrowCastType(int sqlTypeCode) {
		return ColumnTypes.castType(sqlTypeCode);
	}

	@Override
	protected void registerColumnTypes(TypeContributions typeContributions, ServiceRegistry serviceRegistry) {
		super.registerColumnTypes(typeContributions, serviceRegistry);
		DqliteTypes.registerColumnTypes(typeContributions, this);
	}

	@Override
	public void contributeTypes(TypeContributions typeContributions, ServiceRegistry serviceRegistry) {
		super.contributeTypes(typeContributions, serviceRegistry);
		DqliteTypes.registerJdbcTypes(typeContributions);
	}

	@Override
	public boolean equivalentTypes(int typeCode1, int typeCode2) {
		return super.equivalentTypes(typeCode1, typeCode2) || TypeAffinity.compatible(typeCode1, typeCode2);
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * JDBC has no codes for the types of UUIDs and JSON that scripts for PostgreSQL use.
	 */
	@Override
	public JdbcType resolveSqlTypeDescriptor(String columnTypeName, int jdbcTypeCode, int precision, int scale,
			JdbcTypeRegistry jdbcTypeRegistry) {
		if (jdbcTypeCode == SqlTypes.ARRAY) {
			return DqliteTypes.array(columnTypeName, jdbcTypeRegistry);
		}
		Integer ofResult = RESULT_TYPES.get(Map.entry(columnTypeName, jdbcTypeCode));
		if (ofResult != null) {
			return jdbcTypeRegistry.getDescriptor(ofResult);
		}
		return switch (columnTypeName.toLowerCase(Locale.ROOT)) {
			case "uuid" -> jdbcTypeRegistry.getDescriptor(SqlTypes.UUID);
			case "inet", "cidr" -> InetJdbcType.AS_TEXT;
			case "json", "jsonb" -> jdbcTypeRegistry.getDescriptor(SqlTypes.JSON);
			// reported as BLOB, but PostgreSQL also keeps the text of a @Lob in it
			case "oid" -> jdbcTypeRegistry.getDescriptor(SqlTypes.CLOB);
			// MySQL's type for a UUID
			case "binary" -> (precision == 16) ? jdbcTypeRegistry.getDescriptor(SqlTypes.UUID)
					: super.resolveSqlTypeDescriptor(columnTypeName, jdbcTypeCode, precision, scale, jdbcTypeRegistry);
			default -> super.resolveSqlTypeDescriptor(columnTypeName, jdbcTypeCode, precision, scale, jdbcTypeRegistry);
		};
	}

	@Override
	public int getPreferredSqlTypeCodeForArray() {
		return SqlTypes.JSON_ARRAY;
	}

	@Override
	public AggregateSupport getAggregateSupport() {
		return JsonAggregateSupport.INSTANCE;
	}

	@Override
	public void appendUUIDLiteral(SqlAppender appender, UUID literal) {
		appendLiteral(appender, literal.toString());
	}

	@Override
	public void appendBooleanValueString(SqlAppender appender, boolean bool) {
		appender.appendSql(bool ? '1' : '0');
	}

	@Override
	public void initializeFunctionRegistry(FunctionContributions functionContributions) {
		super.initializeFunctionRegistry(functionContributions);
		// Hibernate would only log a failure of the constructor
		if (this.verbatim) {
			throw new HibernateException(
					"The connection has verbatim=true, with which Hibernate would get wrong decimals and times. "
							+ "Remove it, and begin single native queries with /* verbatim */");
		}
		DqliteFunctions.register(functionContributions);
		JsonFunctions.register(functionContributions);
	}

	@Override
	public String castPattern(CastType from, CastType to) {
		String pattern = CastPatterns.pattern(from, to);
		return (pattern != null) ? pattern : super.castPattern(from, to);
	}

	@Override
	public String trimPattern(TrimSpec specification, boolean isWhitespace) {
		String function = switch (specification) {
			case LEADING -> "ltrim";
			case TRAILING -> "rtrim";
			case BOTH -> "trim";
		};
		return function + (isWhitespace ? "(?1)" : "(?1,?2)");
	}

	@Override
	public SqlAstTranslatorFactory getSqlAstTranslatorFactory() {
		return new DqliteSqlAstTranslator.Factory();
	}

	/**
	 * Upsert with {@code on conflict}. Hibernate's default catches a duplicate key and
	 * goes on, but that error aborts the transaction. It stays for an optional secondary
	 * table, whose update may lack columns that an insert needs.
	 */
	@Override
	public MutationOperation createOptionalTableUpdateOperation(EntityMutationTarget target, OptionalTableUpdate update,
			SessionFactoryImplementor factory) {
		return update.getMutatingTable().getTableMapping().isOptional()
				? super.createOptionalTableUpdateOperation(target, update, factory)
				: new DqliteSqlAstTranslator<>(factory, update).upsert(update);
	}

	@Override
	public SQLExceptionConversionDelegate buildSQLExceptionConversionDelegate() {
		return DqliteExceptionConversion.INSTANCE;
	}

	/**
	 * Tell the failures that end their transaction. JPA reports only the others as
	 * {@code LockTimeoutException} or {@code QueryTimeoutException}, which promise that
	 * it can go on.
	 */
	@Override
	public boolean causesRollback(SQLException failure) {
		String state = failure.getSQLState();
		boolean hasWaited = SqlState.LOCK_NOT_AVAILABLE.equals(state)
				&& failure.getErrorCode() != FailureKind.ROW_IS_LOCKED_CODE;
		return this.abortOnError || hasWaited || SqlState.DEADLOCK_DETECTED.equals(state)
				|| SqlState.QUERY_CANCELED.equals(state);
	}

	@Override
	public ViolatedConstraintNameExtractor getViolatedConstraintNameExtractor() {
		return ConstraintNameExtractor.INSTANCE;
	}

	@Override
	public SqmMultiTableMutationStrategy getFallbackSqmMutationStrategy(EntityMappingType entityDescriptor,
			RuntimeModelCreationContext runtimeModelCreationContext) {
		return new LocalTemporaryTableMutationStrategy(entityDescriptor, runtimeModelCreationContext);
	}

	@Override
	public SqmMultiTableInsertStrategy getFallbackSqmInsertStrategy(EntityMappingType entityDescriptor,
			RuntimeModelCreationContext runtimeModelCreationContext) {
		return new LocalTemporaryTableInsertStrategy(entityDescriptor, runtimeModelCreationContext);
	}

	@Override
	public TemporaryTableStrategy getLocalTemporaryTableStrategy() {
		return DqliteTemporaryTableStrategy.INSTANCE;
	}

	@Override
	public IdentityColumnSupport getIdentityColumnSupport() {
		return DqliteIdentityColumnSupport.INSTANCE;
	}

	@Override
	public InformationExtractor getInformationExtractor(ExtractionContext context) {
		return new AnyCaseExtractor(context);
	}

	@Override
	public SequenceSupport getSequenceSupport() {
		return DqliteSequenceSupport.INSTANCE;
	}

	@Override
	public SequenceInformationExtractor getSequenceInformationExtractor() {
		return DqliteSequenceInformationExtractor.INSTANCE;
	}

	@Override
	public UniqueDelegate getUniqueDelegate() {
		return this.uniqueDelegate;
	}

	@Override
	public TemporaryTableExporter getTemporaryTableExporter() {
		return DqliteTableExporter.ofTemporaryTables(this);
	}

	@Override
	public TableMigrator getTableMigrator() {
		return new WideningTableMigrator(this);
	}

	@Override
	public Exporter<Table> getTableExporter() {
		return this.tableExporter;
	}

	/**
	 * Name the referenced columns, whose order in the primary key can be another one.
	 */
	@Override
	public String getAddForeignKeyConstraintString(String constraintName, String[] foreignKey, String referencedTable,
			String[] primaryKey, boolean referencesPrimaryKey) {
		return super.getAddForeignKeyConstraintString(constraintName, foreignKey, referencedTable, primaryKey, false);
	}

}
