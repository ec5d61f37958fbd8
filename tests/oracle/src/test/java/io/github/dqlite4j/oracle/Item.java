package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

/**
 * The attributes of the entities that HQL is asked about. The entities are named like
 * their tables.
 */
@MappedSuperclass
abstract class Item {

	@Id
	Long id;

	@jakarta.persistence.Column(precision = 12, scale = 2)
	BigDecimal price;

	@jakarta.persistence.Column(precision = 10, scale = 4)
	BigDecimal rate;

	BigDecimal total;

	Integer qty;

	Long big;

	@jakarta.persistence.Column(length = 20)
	String name;

	String note;

	Boolean active;

	LocalDate due;

	@jakarta.persistence.Column(secondPrecision = 6)
	LocalTime opens;

	LocalDateTime created;

	Instant seen;

	UUID ref;

	@JdbcTypeCode(SqlTypes.JSON)
	String doc;

	byte[] data;

	/**
	 * Return the columns that the attributes are mapped to.
	 * @param totalDigits how many digits the values of {@code total} have at most
	 */
	static List<Column> columns(int totalDigits) {
		return List.of(new Column("price", Type.DECIMAL, "numeric(12,2)", 12, 2),
				new Column("rate", Type.DECIMAL, "numeric(10,4)", 10, 4),
				new Column("total", Type.DECIMAL, "numeric(38,2)", totalDigits, 2),
				new Column("qty", Type.INTEGER, "integer", 32, 0), new Column("big", Type.INTEGER, "bigint", 64, 0),
				new Column("name", Type.TEXT, "varchar(20)", 20, 0),
				new Column("note", Type.TEXT, "varchar(255)", 255, 0), new Column("active", Type.BOOLEAN, "boolean"),
				new Column("due", Type.DATE, "date"), new Column("opens", Type.TIME, "time"),
				new Column("created", Type.TIMESTAMP, "timestamp"),
				new Column("seen", Type.INSTANT, "timestamp with time zone"), new Column("ref", Type.UUID, "uuid"),
				new Column("doc", Type.JSON, "jsonb"), new Column("data", Type.BINARY, "bytea"));
	}

	/**
	 * Has a hand-written table, which is filled by SQL.
	 */
	@Entity(name = "t")
	static class Written extends Item {

	}

	/**
	 * Has a table that Hibernate generates and fills.
	 */
	@Entity(name = "u")
	static class Generated extends Item {

		Generated() {
		}

		Generated(long id, Map<String, Object> values) {
			this.id = id;
			this.price = (BigDecimal) values.get("price");
			this.rate = (BigDecimal) values.get("rate");
			this.total = (BigDecimal) values.get("total");
			this.qty = (Integer) values.get("qty");
			this.big = (values.get("big") instanceof Number number) ? number.longValue() : null;
			this.name = (String) values.get("name");
			this.note = (String) values.get("note");
			this.active = (Boolean) values.get("active");
			this.due = (LocalDate) values.get("due");
			this.opens = (LocalTime) values.get("opens");
			this.created = (LocalDateTime) values.get("created");
			this.seen = (Instant) values.get("seen");
			this.ref = (UUID) values.get("ref");
			this.doc = (String) values.get("doc");
			this.data = (byte[]) values.get("data");
		}

	}

}
