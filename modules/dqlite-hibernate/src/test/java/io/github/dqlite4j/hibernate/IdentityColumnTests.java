package io.github.dqlite4j.hibernate;

import java.util.Map;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(DqliteExtension.class)
class IdentityColumnTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			true  | name text
			false | name text
			true  | name text, other serial primary key
			true  | name text, other uuid primary key default gen_random_uuid()
			""")
	void idIsTheValueOfItsColumnThoughThatIsNotThePrimaryKey(boolean generatedKeys, String columns,
			TestDatabase database) {
		database.execute("create table Ticket (" + columns + ", \"ticket id\" bigserial unique)");
		database.execute("insert into Ticket (name) values ('gone'); delete from Ticket");
		SessionFactory factory = database.build("none", Map.of("hibernate.jdbc.use_get_generated_keys", generatedKeys),
				Ticket.class);
		Ticket kept = new Ticket();
		Ticket removed = new Ticket();
		kept.name = "kept";
		factory.inTransaction((session) -> {
			session.persist(kept);
			session.persist(removed);
			session.remove(removed);
		});
		assertThat(kept.id).isEqualTo(2);
		assertThat(database.query("select name from Ticket")).containsExactly("kept");
	}

	@Entity(name = "Ticket")
	static class Ticket {

		@Id
		@Column(name = "`ticket id`")
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		long id;

		String name = "";

	}

}
