package io.github.dqlite4j.hibernate;

import java.util.List;
import java.util.Map;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import org.hibernate.MappingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Entities in several schemas.
 */
@ExtendWith(DqliteExtension.class)
class MappedSchemaTests {

	@Test
	void generatedTablesAreInTheirSchemas(TestDatabase database) {
		Map<String, Object> settings = Map.of("hibernate.default_schema", "sales", "hibernate.hbm2ddl.halt_on_error",
				true);
		for (String action : List.of("create", "create", "update", "validate")) {
			database.build(action, settings, Sale.class, Note.class).inTransaction((session) -> {
				session.doWork((connection) -> connection.setSchema("sales"));
				Note note = new Note();
				note.sale = new Sale();
				session.persist(note.sale);
				session.persist(note);
				session.flush();
				assertThat(session
					.createNativeQuery("select max(n.id) from audit.note n join sales.sale s on s.id = n.sale_id",
							Long.class)
					.getSingleResult()).isEqualTo(note.id);
			});
		}
	}

	@Test
	void entitiesFindTablesWithoutSchemas(TestDatabase database) {
		database.execute(
				"create table Sale (id bigint primary key); create table note (id bigint primary key, sale_id bigint); insert into note values (7, null)");
		database.build("update", Map.of(), Sale.class, Note.class)
			.inSession((session) -> assertThat(session.find(Note.class, 7L)).isNotNull());
	}

	@Test
	void twoTablesOfOneNameAreRefused(TestDatabase database) {
		assertThatExceptionOfType(MappingException.class)
			.isThrownBy(() -> database.create(Sale.class, Note.class, PlainNote.class))
			.withMessageContainingAll("audit.note", "public.note");
		database.execute("create schema audit; create schema other; create table other.note (id bigint)");
		assertThatExceptionOfType(MappingException.class).isThrownBy(() -> database.create(Sale.class, Note.class))
			.withMessageContainingAll("audit.note", "other.note");
		assertThatExceptionOfType(MappingException.class)
			.isThrownBy(() -> database.build("update", Map.of(), PlainNote.class))
			.withMessageContainingAll("public.note", "other.note");
	}

	@Entity(name = "Sale")
	static class Sale {

		@Id
		@GeneratedValue
		Long id;

	}

	@Entity(name = "Note")
	@Table(name = "note", schema = "audit")
	static class Note {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		Long id;

		@ManyToOne
		Sale sale;

	}

	@Entity(name = "PlainNote")
	@Table(name = "note")
	static class PlainNote {

		@Id
		Long id;

	}

}
