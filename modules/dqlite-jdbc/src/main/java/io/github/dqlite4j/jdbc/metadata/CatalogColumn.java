package io.github.dqlite4j.jdbc.metadata;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.CatalogType;

/**
 * The declaration of a column.
 *
 * @param table the table or view
 * @param name its name
 * @param type the type; {@code BIGINT} for an alias of the rowid
 * @param typeName the declared type without its size
 * @param size the declared size, or else the default size of the type
 * @param digits the number of decimal digits; 0 if there are none
 * @param nullable whether the declaration allows NULL
 * @param rowid whether it is an alias of the rowid, so that its value is generated
 * @param generated whether its value is computed from other columns
 */
public record CatalogColumn(String table, String name, CatalogType type, String typeName, int size, int digits,
		boolean nullable, boolean rowid, boolean generated) {

	static CatalogColumn read(ResultSet row) throws SQLException {
		return new CatalogColumn(row.getString(1), row.getString(2), CatalogType.of(row.getInt(3)), row.getString(4),
				row.getInt(5), row.getInt(6), row.getBoolean(7), row.getBoolean(8), row.getBoolean(9));
	}

	/**
	 * Convert a number of this column to the type that other databases return: an
	 * {@link Integer}, a {@link Boolean} or a {@link BigDecimal} with the declared scale.
	 * The engine stores any number in any column, so one that does not fit is returned as
	 * it is.
	 * @param stored a {@link Long} or {@link Double}
	 * @return the number
	 */
	public Object convert(Number stored) {
		if (this.type.isExact() && Double.isFinite(stored.doubleValue())) {
			return scaled(new BigDecimal(stored.toString()));
		}
		int number = stored.intValue();
		if (stored instanceof Long && stored.longValue() == number) {
			if (this.type.javaType() == Integer.class) {
				return number;
			}
			if (this.type.javaType() == Boolean.class && (number == 0 || number == 1)) {
				return number == 1;
			}
		}
		return stored;
	}

	/**
	 * Add the zeros that the engine does not store, up to the declared scale.
	 */
	public BigDecimal scaled(BigDecimal value) {
		return (this.type.isExact() && value.scale() < this.digits) ? value.setScale(this.digits) : value;
	}

}
