package io.github.dqlite4j.spring.boot.autoconfigure.jpa;

import org.hibernate.JDBCException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for transactions of JPA that are suspended after a write.
 */
@JpaSlice
@Import(BookRepositoryTests.Auditing.class)
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@Tag("slow")
@Tag("boot-4.0")
class SuspendedTransactionTests {

	@Autowired
	BookRepository books;

	@Autowired
	AuthorRepository authors;

	@Autowired
	PlatformTransactionManager transactionManager;

	@AfterEach
	void delete() {
		this.books.deleteAllInBatch();
		this.authors.deleteAllInBatch();
	}

	@ParameterizedTest
	@ValueSource(
			ints = { TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NOT_SUPPORTED })
	void entitiesKeepTheirIdsAndVersions(int propagation) {
		Author ada = new Author("Ada");
		Author bob = new Author("Bob");
		Book book = new Book("Draft", 100, ada);
		run(TransactionDefinition.PROPAGATION_REQUIRED, () -> {
			this.authors.save(ada);
			this.books.save(book).setTitle("Second draft");
			this.books.flush();
			assertThat(this.authors.count()).isOne();
			run(propagation, () -> this.authors.save(bob));
			book.setTitle("Final");
		});
		assertThat(this.authors.findAll()).extracting(Author::getId, Author::getName)
			.containsExactly(tuple(ada.getId(), "Ada"), tuple(bob.getId(), "Bob"));
		assertThat(this.books.findAll()).extracting(Book::getId, Book::getTitle, Book::getVersion)
			.containsExactly(tuple(book.getId(), "Final", 2));
	}

	@Test
	void entityThatBothChangeFailsTheInner() {
		Book book = this.books.save(new Book("Draft", 100, this.authors.save(new Author("Ada"))));
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> run(TransactionDefinition.PROPAGATION_REQUIRED, () -> {
				rename(book, "Outer");
				run(TransactionDefinition.PROPAGATION_REQUIRES_NEW, () -> rename(book, "Inner"));
			}))
			.satisfies((ex) -> assertThat(ex.getCause()).isInstanceOfSatisfying(JDBCException.class,
					(cause) -> assertThat(cause.getSQLState()).isEqualTo("25001")));
		assertThat(this.books.findAll()).extracting(Book::getTitle, Book::getVersion)
			.containsExactly(tuple("Draft", 0));
	}

	private void rename(Book book, String title) {
		this.books.findById(book.getId()).orElseThrow().setTitle(title);
		this.books.flush();
	}

	private void run(int propagation, Runnable action) {
		TransactionTemplate template = new TransactionTemplate(this.transactionManager);
		template.setPropagationBehavior(propagation);
		template.executeWithoutResult((status) -> action.run());
	}

}
