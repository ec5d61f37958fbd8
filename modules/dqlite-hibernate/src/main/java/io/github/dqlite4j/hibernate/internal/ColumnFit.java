package io.github.dqlite4j.hibernate.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.hibernate.type.DecimalStorage;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.extract.internal.ColumnInformationImpl;
import org.hibernate.tool.schema.extract.spi.ColumnInformation;
import org.hibernate.tool.schema.extract.spi.TableInformation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares an existing column with its mapping. A column is too narrow if it would refuse
 * or change a value of the attribute. Other differences don't count, such as a decimal in
 * {@code text} or an instant in {@code timestamp}, which earlier releases have declared.
 *
 * @param column the mapping
 * @param mappedName the type that a new column would get
 * @param storedName the type that the column has
 */
record ColumnFit(Column column, String mappedName, String storedName) {

	private static final Logger logger = LoggerFactory.getLogger(ColumnFit.class);

	static List<ColumnFit> of(Table table, TableInformation stored) {
		List<ColumnFit> fits = new ArrayList<>();
		if (table.isView() || !stored.isPhysicalTable()) {
			return fits;
		}
		for (Column column : table.getColumns()) {
			if (stored
				.getColumn(Identifier.toIdentifier(column.getName(), column.isQuoted())) instanceof Declared declared
					&& column.getValue() != null) {
				String mapped = typeOf(
						column.getSqlType(column.getValue().getBuildingContext().getMetadataCollector()));
				// any other type would end an identity
				if (!column.isIdentity() || SqlType.declared(mapped).kind() == Kind.INTEGER) {
					fits.add(new ColumnFit(column, mapped, declared.type));
				}
			}
		}
		return fits;
	}

	/**
	 * Return the type in a {@code columnDefinition} such as
	 * {@code varchar(9) default ''}.
	 */
	private static String typeOf(String definition) {
		return definition.split(
				"(?i)\\b(default|not|null|check|constraint|unique|primary|references|collate|generated|as|auto_increment|comment)\\b",
				2)[0]
			.strip();
	}

	/**
	 * Return a type for both the stored and the mapped values, or {@code null} to keep
	 * the column as it is.
	 */
	@Nullable String widerType() {
		SqlType mapped = SqlType.declared(this.mappedName);
		SqlType stored = SqlType.declared(this.storedName);
		if (mapped.kind() == Kind.DECIMAL && isFixedPoint(stored)) {
			return widerDecimal(mapped, stored);
		}
		if (mapped.kind() == Kind.DOUBLE && isFixedPoint(stored) && stored.keepsText()) {
			// a double has too few digits for the stored values
			return "decimal_text";
		}
		boolean narrow = switch (mapped.kind()) {
			case TEXT -> isNumber(stored) || stored.kind() == Kind.BOOLEAN || isShorterText(stored, mapped);
			case INTEGER -> stored.kind() == Kind.INTEGER && stored.size() < mapped.size();
			case DOUBLE -> isFixedPoint(stored);
			case TIMESTAMP, INSTANT -> stored.kind() == Kind.DATE;
			default -> false;
		};
		return narrow ? this.mappedName.replaceFirst("(?i)^bigserial$", "bigint") : null;
	}

	/**
	 * From {@code (10,2)} to {@code (10,4)}, the result is {@code (12,4)}, because stored
	 * values can have eight digits before the point.
	 */
	private @Nullable String widerDecimal(SqlType mapped, SqlType stored) {
		if (mapped.size() < 0) {
			return stored.keepsText() ? "decimal_text" : this.mappedName;
		}
		int scale = Math.max(mapped.scale(), stored.leastScale());
		int whole = Math.max(wholeDigits(mapped), wholeDigits(stored));
		if (scale == stored.leastScale() && whole == wholeDigits(stored)) {
			return null;
		}
		boolean number = DecimalStorage.of(whole + scale, scale) == DecimalStorage.NUMBER;
		return (number ? "decimal(" : "decimal_text(") + (whole + scale) + "," + scale + ")";
	}

	/**
	 * Warn of a column that rounds values or has too small a type. A lower length or
	 * precision is usual, because few entities repeat those of their scripts.
	 */
	void warnIfNarrow(Table table) {
		SqlType mapped = SqlType.declared(this.mappedName);
		SqlType stored = SqlType.declared(this.storedName);
		String type = widerType();
		if (type != null && (mapped.kind() != stored.kind() || mapped.kind() == Kind.INTEGER
				|| mapped.scale() > stored.scale())) {
			logger.warn(
					"The column {}.{} is {}, which can't hold all values of its attribute. Unless ddl-auto=update does it, run: ALTER TABLE {} ALTER COLUMN {} TYPE {}",
					table.getName(), this.column.getName(), this.storedName, table.getQuotedName(),
					this.column.getQuotedName(), type);
		}
	}

	/**
	 * Warn that an update lifts a limit, which a script may have set on purpose.
	 */
	void warnOfWidening(Table table, String type) {
		logger.warn(
				"ddl-auto=update widens the column {}.{} from {} to {}. To undo that, run ALTER TABLE {} ALTER COLUMN {} TYPE {}, and give the attribute its length or precision or use ddl-auto=validate",
				table.getName(), this.column.getName(), this.storedName, type, table.getName(), this.column.getName(),
				this.storedName);
	}

	/**
	 * Warn of a column that an update would narrow on PostgreSQL.
	 */
	void warnIfWide(Table table) {
		SqlType mapped = SqlType.declared(this.mappedName);
		SqlType stored = SqlType.declared(this.storedName);
		boolean wide = switch (stored.kind()) {
			case DECIMAL -> isFixedPoint(mapped) && stored.scale() > mapped.leastScale();
			case DOUBLE -> isFixedPoint(mapped);
			case TEXT -> mapped.kind() == Kind.INTEGER || mapped.kind() == Kind.DOUBLE
					|| stored.size() >= 0 && isShorterText(mapped, stored);
			default -> false;
		};
		if (wide) {
			logger.warn(
					"The column {}.{} is {}, and ddl-auto=update does not narrow it. To do that, run: ALTER TABLE {} ALTER COLUMN {} TYPE {}",
					table.getName(), this.column.getName(), this.storedName, table.getQuotedName(),
					this.column.getQuotedName(), this.mappedName);
		}
	}

	private static boolean isShorterText(SqlType type, SqlType other) {
		return type.kind() == Kind.TEXT && type.size() >= 0 && (other.size() < 0 || other.size() > type.size());
	}

	private static boolean isNumber(SqlType type) {
		return type.kind() == Kind.INTEGER || type.kind() == Kind.DECIMAL || type.kind() == Kind.DOUBLE;
	}

	private static boolean isFixedPoint(SqlType type) {
		return type.kind() == Kind.INTEGER || type.kind() == Kind.DECIMAL && type.size() >= 0;
	}

	private static int wholeDigits(SqlType type) {
		return (type.kind() == Kind.INTEGER) ? (int) Math.ceil((type.size() - 1) * Math.log10(2))
				: type.size() - type.scale();
	}

	/**
	 * An existing column with its declared type. The sizes in JDBC's metadata don't tell
	 * {@code numeric} from {@code numeric(15)}.
	 */
	static final class Declared extends ColumnInformationImpl {

		private final String type;

		Declared(ColumnInformation column, String type) {
			super(column.getContainingTableInformation(), column.getColumnIdentifier(), column.getTypeCode(),
					column.getTypeName(), column.getColumnSize(), column.getDecimalDigits(), column.getNullable());
			this.type = type;
		}

		/**
		 * Return the declared types of a table's columns by their names, in any case.
		 */
		static Map<String, String> types(Connection connection, String table) throws SQLException {
			Map<String, String> types = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
			try (PreparedStatement query = connection
				.prepareStatement("select name, type from pragma_table_xinfo(?)")) {
				query.setString(1, table);
				try (ResultSet columns = query.executeQuery()) {
					while (columns.next()) {
						types.put(columns.getString(1), columns.getString(2));
					}
				}
			}
			return types;
		}

	}

}
