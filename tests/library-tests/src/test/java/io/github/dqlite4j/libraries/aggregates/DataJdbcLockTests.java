package io.github.dqlite4j.libraries.aggregates;

import java.util.List;
import java.util.function.Consumer;

import io.github.dqlite4j.libraries.LibraryTest;
import io.github.dqlite4j.testing.PausedWork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Spring Data JDBC's {@code @Lock} with row locks.
 */
@LibraryTest({ "libraries=data.jdbc", "spring.datasource.dqlite.busy-timeout=4m" })
@Tag("slow")
class DataJdbcLockTests {

	@Autowired
	private Parcels parcels;

	@Autowired
	private JdbcTemplate jdbc;

	@Autowired
	private TransactionTemplate transaction;

	@BeforeEach
	void fill() {
		this.jdbc.execute("""
				create schema if not exists post;
				create table if not exists post.parcel (id bigint primary key, city text);
				create table if not exists label (parcel bigint references post.parcel, code text);
				delete from label;
				delete from post.parcel;
				insert into post.parcel values (1, 'Rome'), (2, 'Oslo');
				insert into label values (1, 'R1')""");
	}

	@Test
	void locksOnlyTheRootOfItsAggregate() {
		try (PausedWork holder = holding((repository) -> assertThat(repository.findByCity("Rome")).hasSize(1))) {
			assertThat(free("id from post.parcel for share")).containsExactly(2L);
			assertThat(free("parcel from label for update")).containsExactly(1L);
			this.parcels.deleteById(2L);
			holder.finish();
		}
	}

	@Test
	void readersShareALock() {
		try (PausedWork first = holding((repository) -> repository.readByCity("Oslo"));
				PausedWork second = holding((repository) -> repository.readByCity("Oslo"))) {
			first.finish();
			assertThat(free("id from post.parcel for update")).containsExactly(1L);
			second.finish();
		}
	}

	@Test
	void lockThatIsNotAvailableFailsWithSpringsException() {
		try (PausedWork holder = holding((repository) -> repository.findByCity("Rome"))) {
			assertThatExceptionOfType(PessimisticLockingFailureException.class)
				.isThrownBy(() -> this.transaction.execute((status) -> this.parcels.lockAtOnce(1)));
			holder.finish();
		}
	}

	private PausedWork holding(Consumer<Parcels> lock) {
		return PausedWork.start((pause) -> this.transaction.executeWithoutResult((status) -> {
			lock.accept(this.parcels);
			pause.run();
		}));
	}

	private List<Long> free(String query) {
		return this.jdbc.queryForList("select " + query + " skip locked", Long.class);
	}

}
