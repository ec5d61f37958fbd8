package io.github.dqlite4j.hibernate;

import java.sql.Blob;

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

	@Test
	void aConstructorGetsTheClassesOfEarlierReleases(TestDatabase database) throws Exception {
		Wide row = read(create(database), Wide.class);
		assertThat(row.id()).isEqualTo(1L);
		assertThat(row.x()).isEqualTo(1.7);
		assertThat(row.data().getBytes(1, 1)).containsExactly(7);
	}

	private static SessionFactory create(TestDatabase database) {
		database.execute("create table t (id serial primary key, x real, data blob, name text)");
		database.execute("insert into t (x, data, name) values (1.7, x'07', 'a')");
		return database.create(Mappings.class);
	}

	private static <T> T read(SessionFactory factory, Class<T> type) {
		return factory.fromSession((session) -> session.createNativeQuery("select * from t", type.getSimpleName(), type)
			.getSingleResult());
	}

	record Narrow(String name, Integer id, float x, byte[] data) {
	}

	record Wide(Long id, Double x, Blob data) {
	}

	@Entity(name = "Mappings")
	@SqlResultSetMapping(name = "Narrow",
			classes = @ConstructorResult(targetClass = Narrow.class,
					columns = { @ColumnResult(name = "name", type = String.class), @ColumnResult(name = "id"),
							@ColumnResult(name = "x"), @ColumnResult(name = "data") }))
	@SqlResultSetMapping(name = "Wide", classes = @ConstructorResult(targetClass = Wide.class,
			columns = { @ColumnResult(name = "id"), @ColumnResult(name = "x"), @ColumnResult(name = "data") }))
	static class Mappings {

		@Id
		long id;

	}

}
