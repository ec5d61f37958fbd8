package io.github.dqlite4j.hibernate;

import java.util.Map;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.PostPersist;
import jakarta.persistence.PostRemove;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.Version;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * JPA's callbacks don't run after a write of their flush has failed.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class CallbackTests {

	@ParameterizedTest
	@CsvSource({ "insert, remove", "version, remove", "own version, remove", "insert, update", "insert, persist" })
	void doesNotRunAfterAFailure(String failing, String action, TestDatabase database) {
		SessionFactory factory = create(database);
		try (Session session = factory.openSession()) {
			session.beginTransaction();
			Upload upload = action.equals("persist") ? new Upload() : session.find(Upload.class, 1);
			if (failing.equals("insert")) {
				session.persist(FlushModel.fruits(1).get(0));
			}
			else {
				session.find(FlushModel.Apple.class, 1).name = "new";
				database.execute("update " + (failing.equals("version") ? "Apple" : "Upload") + " set version = 7");
			}
			switch (action) {
				case "remove" -> session.remove(upload);
				case "update" -> upload.name = "new";
				default -> session.persist(upload);
			}
			assertThatExceptionOfType(PersistenceException.class).isThrownBy(session::flush);
			session.getTransaction().rollback();
			assertThat(upload.calls).isZero();
		}
	}

	@Test
	void runsOnceForEachWrite(TestDatabase database) {
		Upload upload = new Upload();
		SessionFactory factory = create(database);
		factory.inTransaction((session) -> {
			session.persist(upload);
			upload.name = "new";
			session.flush();
			session.remove(upload);
		});
		assertThat(upload.calls).isEqualTo(3);
		factory.inStatelessTransaction((session) -> session.delete(session.get(Upload.class, 1)));
		assertThat(database.query("select id from Upload")).isEmpty();
	}

	private static SessionFactory create(TestDatabase database) {
		SessionFactory factory = database.build("create", Map.of("hibernate.jdbc.batch_size", 50),
				FlushModel.Apple.class, Upload.class);
		database
			.execute("insert into Apple (id, version) values (1, 0); insert into Upload (id, version) values (1, 0)");
		return factory;
	}

	@Entity(name = "Upload")
	static class Upload {

		@Id
		int id = 2;

		@Version
		int version;

		@Nullable String name;

		transient int calls;

		@PostPersist
		@PostUpdate
		@PostRemove
		void written() {
			this.calls++;
		}

	}

}
