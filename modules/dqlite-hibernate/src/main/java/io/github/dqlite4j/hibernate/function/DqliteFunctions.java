package io.github.dqlite4j.hibernate.function;

import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.hibernate.internal.VarianceFunction;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.dialect.function.InverseDistributionFunction;
import org.hibernate.query.sqm.function.NamedSqmFunctionDescriptor;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardFunctionArgumentTypeResolvers;
import org.hibernate.type.BasicTypeReference;
import org.hibernate.type.StandardBasicTypes;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Registers the HQL functions. Those that the driver translates keep PostgreSQL's names.
 */
public final class DqliteFunctions {

	private final SqmFunctionRegistry registry;

	private final CommonFunctionFactory factory;

	private final TypeConfiguration types;

	private final Dialect dialect;

	private DqliteFunctions(FunctionContributions contributions) {
		this.dialect = contributions.getDialect();
		this.registry = contributions.getFunctionRegistry();
		this.factory = new CommonFunctionFactory(contributions);
		this.types = contributions.getTypeConfiguration();
	}

	/**
	 * Register the functions.
	 * @param contributions the registry of Hibernate
	 */
	public static void register(FunctionContributions contributions) {
		DqliteFunctions functions = new DqliteFunctions(contributions);
		functions.registerNumeric();
		functions.registerText();
		functions.registerTemporal();
		functions.registerAggregates();
		functions.registerTable();
		UnsupportedArrayFunction.register(functions.registry);
	}

	private void registerNumeric() {
		this.factory.mod_operator();
		this.factory.pi();
		this.factory.log();
		this.factory.log10();
		this.factory.log2();
		this.factory.radians();
		this.factory.degrees();
		this.factory.sinh();
		this.factory.cosh();
		this.factory.tanh();
		this.factory.moreHyperbolic();
		this.factory.bitandorxornot_operator();
		// SQLite has no XOR operator
		this.registry.patternDescriptorBuilder("bitxor", "((?1|?2)-(?1&?2))")
			.setExactArgumentCount(2)
			.setArgumentTypeResolver(StandardFunctionArgumentTypeResolvers.ARGUMENT_OR_IMPLIED_RESULT_TYPE)
			.register();
		this.factory.leastGreatest();
		this.registry.patternDescriptorBuilder("rand", "random()")
			.setInvariantType(this.types.getBasicTypeRegistry().resolve(StandardBasicTypes.DOUBLE))
			.setExactArgumentCount(0)
			.setArgumentListSignature("()")
			.register();
		this.registry.registerAlternateKey("random", "rand");
		// the driver rounds decimals exactly, and to tens
		this.registry
			.registerUnaryBinaryPattern("round", "round(?1)", "round(cast(?1 as numeric),?2)",
					FunctionParameterType.NUMERIC, FunctionParameterType.INTEGER, this.types)
			.setArgumentListSignature("(NUMERIC number[, INTEGER places])");
		this.registry.register("trunc", new TruncateFunction(this.types));
		this.registry.registerAlternateKey("truncate", "trunc");
	}

	private void registerText() {
		this.factory.concat_pipeOperator();
		this.factory.leftRight();
		this.factory.substring_substr();
		this.factory.characterLength_length("length(?1)");
		this.factory.octetLength_pattern("length(cast(?1 as blob))");
		this.factory.bitLength();
		this.factory.instr();
		this.factory.substr();
		this.factory.trim2();
		this.factory.soundex();
		this.factory.hex("encode(?1,'hex')");
		this.factory.md5("unhex(md5(?1))");
		this.factory.sha("sha256(convert_to(?1,'UTF8'))");
		this.registry.namedDescriptorBuilder("chr")
			.setInvariantType(this.types.getBasicTypeRegistry().resolve(StandardBasicTypes.CHARACTER))
			.setExactArgumentCount(1)
			.setParameterTypes(FunctionParameterType.INTEGER)
			.register();
		this.registry.registerAlternateKey("char", "chr");
		this.factory.ascii();
		this.factory.repeat();
		this.factory.pad();
		this.factory.regexpLike();
		this.registry.namedDescriptorBuilder("locate")
			.setInvariantType(this.types.getBasicTypeRegistry().resolve(StandardBasicTypes.INTEGER))
			.setArgumentCountBetween(2, 3)
			.setParameterTypes(FunctionParameterType.STRING, FunctionParameterType.STRING,
					FunctionParameterType.INTEGER)
			.register();
	}

	/**
	 * Give HQL the types of the driver's functions that it does not know. Those with
	 * their SQL in the table have one simple type, to which Hibernate also converts a
	 * parameter beside them.
	 */
	private void registerTable() {
		Signatures.functions().forEach((name, function) -> {
			String key = name.toLowerCase(Locale.ROOT);
			if (this.registry.findFunctionDescriptor(key) != null) {
				return;
			}
			BasicTypeReference<?> result = !function.hasSql() ? null : switch (function.usualResult().kind()) {
				case TEXT -> StandardBasicTypes.STRING;
				case INTEGER -> StandardBasicTypes.INTEGER;
				case DOUBLE -> StandardBasicTypes.DOUBLE;
				case BOOLEAN -> StandardBasicTypes.BOOLEAN;
				default -> null;
			};
			if (result != null) {
				this.registry.namedDescriptorBuilder(key)
					.setInvariantType(this.types.getBasicTypeRegistry().resolve(result))
					.setArgumentCountBetween(function.least(), function.most())
					.setUseParenthesesWhenNoArgs(true)
					.register();
			}
			else if (DriverFunction.canType(name, function)) {
				this.registry.register(key,
						new DriverFunction(key, function, new SignatureTypeResolver(name, function)));
			}
		});
	}

	private void registerTemporal() {
		this.registry.register("current_timestamp", new CurrentTimestampFunction(this.types));
		this.registry.register("timestampadd", new DurationAwareTimestampadd(this.dialect, this.types));
		this.registry.register("timestampdiff", new ZoneAwareTimestampdiff(this.dialect, this.types));
		this.registry.register("extract", new ZoneAwareExtract(this.dialect, this.types));
		this.registry.register("format", new DatetimeFormatFunction(this.types));
		this.factory.dateTrunc();
		this.registry.register("date_trunc", new DateTruncFunction(this.registry));
	}

	private void registerAggregates() {
		this.registry.register("listagg", new GroupConcatFunction(this.types));
		if (this.registry.findFunctionDescriptor("sum") instanceof NamedSqmFunctionDescriptor sum) {
			this.registry.namedAggregateDescriptorBuilder("sum")
				.setArgumentsValidator(sum.getArgumentsValidator())
				.setReturnTypeResolver(new SumResultType(sum.getReturnTypeResolver()))
				.register();
		}
		Map.of("every", "bool_and", "any", "bool_or")
			.forEach((name, function) -> this.registry.namedAggregateDescriptorBuilder(name, function)
				.setExactArgumentCount(1)
				.setParameterTypes(FunctionParameterType.BOOLEAN)
				.setInvariantType(this.types.getBasicTypeRegistry().resolve(StandardBasicTypes.BOOLEAN))
				.register());
		this.factory.windowFunctions();
		this.factory.hypotheticalOrderedSetAggregates();
		this.registry.register("percentile_cont",
				new InverseDistributionFunction("percentile_cont", FunctionParameterType.NUMERIC, this.types));
		for (String name : List.of("var_pop", "var_samp", "variance", "stddev_pop", "stddev_samp", "stddev")) {
			this.registry.register(name, new VarianceFunction(name, this.types));
		}
	}

}
