package io.github.dqlite4j.spring.boot.autoconfigure.jpa;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.UUID;

import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;
import org.springframework.data.jpa.repository.JpaRepository;

/**
 * Derived queries for amounts, times and names.
 */
interface ItemRepository extends JpaRepository<Item, Long> {

	List<Item> findByPrice(BigDecimal price);

	List<Item> findByPriceGreaterThanEqual(BigDecimal price);

	List<Item> findByTotalGreaterThanOrderByTotal(BigDecimal total);

	List<Item> findByCreated(LocalDateTime created);

	List<Item> findByCreatedBetween(LocalDateTime from, LocalDateTime to);

	List<Item> findBySeenBefore(Instant seen);

	List<Item> findByNameIgnoreCase(String name);

	List<Item> findByNameContainingIgnoreCase(String part);

	List<Item> findByActiveTrue();

	List<Item> findByRef(UUID ref);

	Window<Item> findFirst2By(ScrollPosition position, Sort sort);

}
