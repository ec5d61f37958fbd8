package io.github.dqlite4j.hibernate.json;

import java.util.List;

import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Registers the JSON functions of HQL.
 */
public final class JsonFunctions {

	private JsonFunctions() {
	}

	/**
	 * Register the functions.
	 * @param contributions the registry of Hibernate
	 */
	public static void register(FunctionContributions contributions) {
		SqmFunctionRegistry registry = contributions.getFunctionRegistry();
		TypeConfiguration types = contributions.getTypeConfiguration();
		registry.register("json_value", new SqliteJsonValueFunction(types));
		registry.register("json_query", new SqliteJsonQueryFunction(types));
		registry.register("json_exists", new SqliteJsonExistsFunction(types));
		registry.register("json_array", new SqliteJsonArrayFunction(types));
		registry.register("json_object", new SqliteJsonObjectFunction(types));
		registry.register("json_arrayagg", new SqliteJsonArrayAggFunction(types));
		registry.register("json_objectagg", new SqliteJsonObjectAggFunction(types));
		registry.patternDescriptorBuilder("json_remove", JsonArguments.asJsonb("json_remove(?1,?2)"))
			.setInvariantType(types.getBasicTypeRegistry().resolve(String.class, SqlTypes.JSON))
			.setExactArgumentCount(2)
			.setParameterTypes(FunctionParameterType.IMPLICIT_JSON, FunctionParameterType.STRING)
			.register();
		for (String name : List.of("json_set", "json_insert", "json_replace")) {
			registry.register(name, new SqliteJsonChangeFunction(name, name + "(?1,?2,?3)", types));
		}
		// any other value becomes the first item of a new array
		registry.register("json_array_append",
				new SqliteJsonChangeFunction("json_array_append",
						"case json_type(?1,?2) when 'array' then json_insert(?1,?2||'[#]',?3) "
								+ "else json_replace(?1,?2,json_array(json(?1->?2),?3)) end",
						types));
		registry.register("json_mergepatch", new SqliteJsonMergepatchFunction(types));
	}

}
