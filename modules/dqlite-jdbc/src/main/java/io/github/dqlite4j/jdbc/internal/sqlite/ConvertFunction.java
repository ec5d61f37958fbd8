package io.github.dqlite4j.jdbc.internal.sqlite;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.JsonSyntax;
import org.jspecify.annotations.Nullable;

/**
 * The function {@code dqlite_convert}. It adds {@link Conversions#DOUBLE_TEXT}, which
 * needs SQLite.
 */
final class ConvertFunction implements SqlFunction.Body {

	private final Connection connection;

	ConvertFunction(Connection connection) {
		this.connection = connection;
	}

	@Override
	public @Nullable Object call(SqlFunction arguments) throws SQLException {
		Object value = arguments.value(0);
		String type = arguments.text(1);
		int size = arguments.integer(2);
		if (size != Conversions.DOUBLE_TEXT || !type.equals("json")) {
			return Conversions.convert(value, type, size, arguments.name(3));
		}
		if (Conversions.convert(value, "double", -1, null) instanceof Double near
				&& Conversions.convert(value, type, Conversions.EXACT, null) instanceof String refused
				&& JsonSyntax.isValid(refused) && isWrittenAs(near, Decimals.of(refused))) {
			return near;
		}
		return Conversions.convert(value, type, Conversions.EXACT, arguments.name(3));
	}

	private boolean isWrittenAs(double near, BigDecimal number) throws SQLException {
		try (PreparedStatement query = this.connection
			.prepareStatement("SELECT printf('%!.16g', ?1), printf('%!.17g', ?1)")) {
			query.setDouble(1, near);
			try (ResultSet texts = query.executeQuery()) {
				texts.next();
				return number.compareTo(new BigDecimal(texts.getString(1))) == 0
						|| number.compareTo(new BigDecimal(texts.getString(2))) == 0;
			}
		}
	}

}
