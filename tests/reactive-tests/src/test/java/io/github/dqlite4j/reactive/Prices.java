package io.github.dqlite4j.reactive;

import java.math.BigDecimal;

import reactor.core.publisher.Mono;

import org.springframework.dao.TransientDataAccessException;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Prices {

	private final ProductRepository products;

	Prices(ProductRepository products) {
		this.products = products;
	}

	@Retryable(TransientDataAccessException.class)
	@Transactional
	public Mono<Product> raise(long id, BigDecimal amount) {
		return this.products.findById(id).map((product) -> product.raisedBy(amount)).flatMap(this.products::save);
	}

}
