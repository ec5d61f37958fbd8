package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.util.Map;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Attributes whose whole JSON document is a number.
 */
@ExtendWith(DqliteExtension.class)
class JsonNumberTests {

	@Test
	void keepTheirDigitsInColumnsOfPostgreSql(TestDatabase database) {
		start(database, "create-only");
		start(database, "update");
		SessionFactory factory = start(database, "validate");
		Setting setting = new Setting();
		setting.factor = 1.0;
		setting.price = new BigDecimal("19.90");
		factory.inTransaction((session) -> session.persist(setting));
		Setting found = factory.fromSession((session) -> session.find(Setting.class, 0));
		assertThat(found.factor).isEqualTo(1.0);
		assertThat(found.price).isEqualTo(new BigDecimal("19.90"));
		assertThat(database.query("select factor || ' ' || price from Setting")).containsExactly("1.0 19.90");
	}

	@Test
	void updateLeavesNumericColumnsAsTheyAre(TestDatabase database) {
		database
			.execute("/* verbatim */ create table Setting (id integer not null primary key, factor json, price jsonb)");
		start(database, "update");
		start(database, "validate");
		assertThat(database.query("select type from pragma_table_info('Setting') where name <> 'id'"))
			.containsExactly("json", "jsonb");
	}

	private static SessionFactory start(TestDatabase database, String action) {
		return database.build(action, Map.of(), Setting.class);
	}

	@Entity(name = "Setting")
	static class Setting {

		@Id
		int id;

		@JdbcTypeCode(SqlTypes.JSON)
		@Column(columnDefinition = "json")
		@Nullable Double factor;

		@JdbcTypeCode(SqlTypes.JSON)
		@Column(columnDefinition = "jsonb")
		@Nullable BigDecimal price;

	}

}
