package io.github.dqlite4j.libraries;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Session: sessions of the web application survive in the database.
 */
@LibraryTest({ "libraries=session", "spring.session.jdbc.initialize-schema=always" })
class SessionTests {

	@Autowired
	private JdbcIndexedSessionRepository sessions;

	@Test
	void keepsChangesAndExpiresSessions() {
		String id = create(this.sessions, "ada", Instant.now());
		create(this.sessions, "bob", Instant.now().minus(1, ChronoUnit.DAYS));
		change(this.sessions, id);
		assertThat(this.sessions.findByPrincipalName("ada")).containsOnlyKeys(id);
		Session found = this.sessions.findById(id);
		assertThat(found.<String>getAttribute("cart")).isEqualTo("two pens");
		this.sessions.cleanUpExpiredSessions();
		assertThat(this.sessions.findByPrincipalName("bob")).isEmpty();
		this.sessions.deleteById(id);
		assertThat(this.sessions.findByPrincipalName("ada")).isEmpty();
	}

	/**
	 * The library catches the violated foreign key of its batch, and commits.
	 */
	@Test
	void attributesOfASessionThatAnotherRequestHasRemovedAreDropped() {
		String id = create(this.sessions, "eve", Instant.now());
		addAttributesAfterRemoval(this.sessions, id);
		assertThat(this.sessions.findByPrincipalName("eve")).isEmpty();
	}

	private static <S extends Session> void addAttributesAfterRemoval(FindByIndexNameSessionRepository<S> sessions,
			String id) {
		S session = sessions.findById(id);
		assertThat(session).isNotNull();
		sessions.deleteById(id);
		session.setAttribute("theme", "dark");
		session.setAttribute("language", "de");
		sessions.save(session);
	}

	private static <S extends Session> String create(FindByIndexNameSessionRepository<S> sessions, String user,
			Instant accessed) {
		S session = sessions.createSession();
		session.setLastAccessedTime(accessed);
		session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, user);
		session.setAttribute("cart", "a pen");
		sessions.save(session);
		return session.getId();
	}

	private static <S extends Session> void change(FindByIndexNameSessionRepository<S> sessions, String id) {
		S session = sessions.findById(id);
		assertThat(session).isNotNull();
		session.setAttribute("cart", "two pens");
		sessions.save(session);
	}

}
