package io.github.dqlite4j.reactive;

import reactor.core.publisher.Flux;

import org.springframework.data.domain.Pageable;
import org.springframework.data.repository.reactive.ReactiveCrudRepository;

interface ProductRepository extends ReactiveCrudRepository<Product, Long> {

	Flux<Product> findByNameStartingWith(String prefix, Pageable page);

}
