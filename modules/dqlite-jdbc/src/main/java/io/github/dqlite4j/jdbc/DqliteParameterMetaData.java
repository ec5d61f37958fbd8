package io.github.dqlite4j.jdbc;

import java.sql.ParameterMetaData;
import java.sql.SQLException;
import java.sql.Types;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Describes the parameters of a statement. They have no type: each accepts any value.
 *
 * @param count the number of parameters
 */
record DqliteParameterMetaData(int count) implements ParameterMetaData, DqliteWrapper {

	/**
	 * Return a value that is the same for all parameters, if the parameter exists.
	 */
	private <T> T answer(int parameter, T answer) throws SQLException {
		if (parameter < 1 || parameter > this.count) {
			throw SqlExceptions.state("There is no parameter " + parameter + ": the statement has " + this.count,
					SqlState.INVALID_DESCRIPTOR_INDEX);
		}
		return answer;
	}

	@Override
	public int getParameterCount() {
		return this.count;
	}

	@Override
	public int isNullable(int parameter) throws SQLException {
		return answer(parameter, parameterNullableUnknown);
	}

	@Override
	public boolean isSigned(int parameter) throws SQLException {
		return answer(parameter, false);
	}

	@Override
	public int getPrecision(int parameter) throws SQLException {
		return answer(parameter, 0);
	}

	@Override
	public int getScale(int parameter) throws SQLException {
		return answer(parameter, 0);
	}

	@Override
	public int getParameterType(int parameter) throws SQLException {
		return answer(parameter, Types.OTHER);
	}

	@Override
	public String getParameterTypeName(int parameter) throws SQLException {
		return answer(parameter, "ANY");
	}

	@Override
	public String getParameterClassName(int parameter) throws SQLException {
		return answer(parameter, Object.class.getName());
	}

	@Override
	public int getParameterMode(int parameter) throws SQLException {
		return answer(parameter, parameterModeIn);
	}

}
