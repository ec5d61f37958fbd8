package io.github.dqlite4j.spring.boot.autoconfigure.exception;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@JdbcTest(properties = "spring.flyway.enabled=false")
@Transactional(propagation = Propagation.NOT_SUPPORTED)
class AbortOnErrorTests {

	@Test
	void onlyASavepointLetsATransactionGoOn(@Autowired JdbcTemplate jdbc,
			@Autowired PlatformTransactionManager manager) {
		jdbc.execute("CREATE TABLE seat (id INT CONSTRAINT taken UNIQUE)");
		TransactionTemplate transaction = new TransactionTemplate(manager);
		transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		Runnable book = () -> jdbc.update("INSERT INTO seat VALUES (1)");
		assertThatThrownBy(() -> transaction.executeWithoutResult((status) -> {
			book.run();
			assertThatThrownBy(book::run).isInstanceOf(DuplicateKeyException.class).hasMessageContaining("\"taken\"");
		})).isInstanceOf(TransactionSystemException.class).rootCause().hasMessageContaining("\"taken\"");
		transaction.executeWithoutResult((outer) -> {
			book.run();
			assertThatThrownBy(() -> transaction.executeWithoutResult((inner) -> book.run()))
				.isInstanceOf(DuplicateKeyException.class);
		});
		assertThat(jdbc.queryForList("SELECT id FROM seat", Integer.class)).containsExactly(1);
	}

}
