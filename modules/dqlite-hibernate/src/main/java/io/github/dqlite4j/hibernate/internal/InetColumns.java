package io.github.dqlite4j.hibernate.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.type.SqlTypes;

/**
 * Lets {@link InetJdbcType} write text if one of its columns is declared as {@code inet}.
 * If addresses are already stored as bytes, it keeps to bytes, so that they are still
 * found.
 */
public final class InetColumns implements Integrator {

	@Override
	public void integrate(Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
		if (!(bootstrap.getTypeConfiguration()
			.getJdbcTypeRegistry()
			.findDescriptor(SqlTypes.INET) instanceof InetJdbcType type)) {
			return;
		}
		List<Column> columns = metadata.collectTableMappings()
			.stream()
			.flatMap((table) -> table.getColumns().stream())
			.filter((column) -> column.getValue() instanceof BasicValue value && value.getResolution() != null
					&& value.getResolution().getJdbcType() == type)
			.toList();
		if (!columns.isEmpty()) {
			BootConnection.use(factory, "find the types of the columns of IP addresses", (connection) -> {
				if (holdText(connection, columns, metadata)) {
					type.writeText();
				}
			});
		}
	}

	private static boolean holdText(Connection connection, List<Column> columns, Metadata metadata)
			throws SQLException {
		boolean text = false;
		for (Column column : columns) {
			String table = column.getValue().getTable().getName();
			String declared = ColumnFit.Declared.types(connection, table).get(column.getName());
			if (declared != null && holdsBytes(connection, table, column.getName())) {
				return false;
			}
			text |= ((declared != null) ? declared : column.getSqlType(metadata)).matches("(?is)(inet|cidr)\\b.*");
		}
		return text;
	}

	private static boolean holdsBytes(Connection connection, String table, String column) throws SQLException {
		try (PreparedStatement query = connection.prepareStatement("select 1 from " + Quoting.name(table)
				+ " where typeof(" + Quoting.name(column) + ") = 'blob' limit 1");
				ResultSet row = query.executeQuery()) {
			return row.next();
		}
	}

}
