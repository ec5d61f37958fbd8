package io.github.dqlite4j.hibernate;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PausedWork;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Version;
import org.hibernate.SessionFactory;
import org.hibernate.StaleStateException;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * An upsert meets an existing row without an error, which would abort its transaction.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class UpsertTests {

	private final List<String> statements = new CopyOnWriteArrayList<>();

	private SessionFactory factory;

	@BeforeEach
	void create(TestDatabase database) {
		StatementInspector inspector = (sql) -> {
			this.statements.add(sql);
			return sql;
		};
		this.factory = database.build("create",
				Map.of("hibernate.connection.url", database.url("busyTimeout=4m"),
						"hibernate.session_factory.statement_inspector", inspector),
				Link.class, Word.class, Note.class, Draft.class);
	}

	@Test
	void entityWithOnlyAnIdMayExist(TestDatabase database) {
		this.factory.inStatelessTransaction((session) -> {
			session.upsert(new Link());
			session.upsert(new Link());
			session.upsert(new Word());
			session.upsert(new Word());
			session.insert(note(1, "after"));
		});
		assertThat(database.query("select text from Link, Word, Note")).containsExactly("after");
	}

	@Test
	void columnsAreOnlyWrittenAsTheyAreMapped(TestDatabase database) {
		// that version hands no dialect a column that is only insertable
		assumeThat(org.hibernate.Version.getVersionString()).doesNotStartWith("7.2.");
		String row = "select concat_ws(' ', text, \"first\", later) from Note";
		this.factory.inStatelessTransaction((session) -> session.upsert(note(1, "a")));
		assertThat(database.query(row)).containsExactly("a a");
		this.factory.inStatelessTransaction((session) -> session.upsert(note(1, "b")));
		assertThat(database.query(row)).containsExactly("b a b");
	}

	@Test
	void versionIsChecked(TestDatabase database) {
		Draft draft = new Draft();
		this.factory.inStatelessTransaction((session) -> session.upsert(draft));
		Draft stale = this.factory.fromStatelessSession((session) -> session.get(Draft.class, 1L));
		draft.text = "new";
		this.factory.inStatelessTransaction((session) -> session.upsert(draft));
		this.factory.inStatelessTransaction((session) -> {
			assertThatException().isThrownBy(() -> session.upsert(stale))
				.satisfiesAnyOf((ex) -> assertThat(ex).isInstanceOf(StaleStateException.class),
						(ex) -> assertThat(ex).hasCauseInstanceOf(StaleStateException.class));
			assertThat(session.get(Draft.class, 1L).text).isEqualTo("new");
		});
		assertThat(database.query("select text from Draft")).containsExactly("new");
	}

	@Test
	void anotherUniqueKeyIsStillViolated(TestDatabase database) {
		database.execute("create unique index one_text on Note (text); insert into Note (id, text) values (1, 'a')");
		assertThatExceptionOfType(ConstraintViolationException.class)
			.isThrownBy(() -> this.factory.inStatelessTransaction((session) -> session.upsert(note(2, "a"))));
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void twoTransactionsWithTheSameNewIdCommit(TestDatabase database) {
		try (PausedWork first = PausedWork.start((pause) -> this.factory.inStatelessTransaction((session) -> {
			session.upsert(note(1, "first"));
			pause.run();
		}))) {
			this.statements.clear();
			CompletableFuture<Void> second = CompletableFuture
				.runAsync(() -> this.factory.inStatelessTransaction((session) -> session.upsert(note(1, "second"))));
			Awaiting.until("the second upserts",
					() -> this.statements.stream().anyMatch((sql) -> sql.startsWith("insert")));
			first.finish();
			assertThat(second).succeedsWithin(Awaiting.DEADLINE);
		}
		assertThat(database.query("select text from Note")).containsExactly("second");
	}

	private static Note note(long id, String text) {
		Note note = new Note();
		note.id = id;
		note.text = text;
		note.first = text;
		note.later = text;
		return note;
	}

	record Ends(int source, int target) {
	}

	@Entity(name = "Link")
	@IdClass(Ends.class)
	static class Link {

		@Id
		int source = 1;

		@Id
		int target = 2;

	}

	@Entity(name = "Word")
	static class Word {

		@Id
		String id = "a";

	}

	@Entity(name = "Note")
	static class Note {

		@Id
		long id;

		String text = "";

		@Column(updatable = false)
		String first = "";

		@Column(insertable = false)
		String later = "";

	}

	@Entity(name = "Draft")
	static class Draft {

		@Id
		long id = 1;

		@Version
		int version;

		String text = "old";

	}

}
