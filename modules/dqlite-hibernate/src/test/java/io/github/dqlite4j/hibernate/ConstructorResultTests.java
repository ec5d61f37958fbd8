package io.github.dqlite4j.hibernate;

import jakarta.persistence.ColumnResult;
import jakarta.persistence.ConstructorResult;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.SqlResultSetMapping;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

@ExtendWith(DqliteExtension.class)
class ConstructorResultTests {

	@Test
	void aConstructorGetsTheClassesOfPostgreSql(TestDatabase database) {
		SessionFactory factory = create(database);
		Narrow row = read(factory, Narrow.class);
		assertThat(row).usingRecursiveComparison().isEqualTo(new Narrow("a", 1, 1.7f, new byte[] { 7 }));
		database.execute("update t set id = 5000000000");
		assertThatRuntimeException().isThrownBy(() -> read(factory, Narrow.class))
			.withStackTraceContaining("5000000000");
	}

	private static SessionFactory create(TestDatabase database) {
		database.execute("/* verbatim */ create table t (id integer primary key, x real, data blob, name text)");
		database.execute("insert into t (x, data, name) values (1.7, x'07', 'a')");
		return database.create(Mappings.class);
	}

	private static <T> T read(SessionFactory factory, Class<T> type) {
		return factory.fromSession((session) -> session.createNativeQuery("select * from t", type.getSimpleName(), type)
			.getSingleResult());
	}

	record Narrow(String name, Integer id, float x, byte[] data) {
	}

	@Entity(name = "Mappings")
	@SqlResultSetMapping(name = "Narrow",
			classes = @ConstructorResult(targetClass = Narrow.class,
					columns = { @ColumnResult(name = "name", type = String.class), @ColumnResult(name = "id"),
							@ColumnResult(name = "x"), @ColumnResult(name = "data") }))
	static class Mappings {

		@Id
		long id;

	}

}
