package io.github.dqlite4j.spring.boot.autoconfigure.data;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;

import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.ListCrudRepository;

/**
 * Queries for amounts, times and names.
 */
interface ItemRepository extends ListCrudRepository<Item, Long> {

	List<Item> findByPrice(BigDecimal price);

	List<Item> findByCreated(LocalDateTime created);

	List<Item> findBySeenBefore(Instant seen);

	List<Item> findByNameIgnoreCase(String name);

	List<Item> findByNameContainingIgnoreCase(String part);

	@Query("SELECT sum(price) FROM item")
	BigDecimal sum();

	@Query("SELECT price * 19 / 100 FROM item")
	BigDecimal tax();

	@Modifying
	@Query("DELETE FROM item WHERE price * qty < :worth")
	int deleteCheaperThan(BigDecimal worth);

	@Query("SELECT count(*) FROM item WHERE seen = :seen")
	int countSeenAt(Timestamp seen);

	@Modifying
	@Query("UPDATE item SET seen = :seen")
	void see(Timestamp seen);

}
