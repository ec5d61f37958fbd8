package io.github.dqlite4j.reactive;

import java.math.BigDecimal;
import java.util.Collection;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.data.domain.Sort;
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.r2dbc.repository.R2dbcRepository;
import org.springframework.data.relational.core.sql.LockMode;
import org.springframework.data.relational.repository.Lock;

/**
 * The other kinds of queries.
 */
interface Catalog extends R2dbcRepository<Product, Long> {

	Flux<Product> findByNameContaining(String part);

	Flux<Product> findByNameNotContaining(String part);

	Flux<Product> findByNameEndingWithIgnoreCase(String end);

	Flux<Product> findByNameLike(String pattern);

	Flux<Product> findByPriceBetweenAndNameIn(BigDecimal low, BigDecimal high, Collection<String> names, Sort sort);

	Mono<Product> findFirstByOrderByPriceDesc();

	Mono<Boolean> existsByName(String name);

	Mono<Long> countByPriceGreaterThan(BigDecimal price);

	Mono<Long> deleteByNameStartingWith(String prefix);

	@Lock(LockMode.PESSIMISTIC_WRITE)
	Mono<Product> findFirstByName(String name);

	@Query("select sum(price) from product where name <> :name and name <> upper(:name)")
	Mono<BigDecimal> sumWithout(String name);

	@Modifying
	@Query("update product set price = $2 where name = $1")
	Mono<Integer> reprice(String name, BigDecimal price);

}
