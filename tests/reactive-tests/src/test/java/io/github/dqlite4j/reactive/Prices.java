package io.github.dqlite4j.reactive;

import java.math.BigDecimal;

import reactor.core.publisher.Mono;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Prices {

	private final ProductRepository products;

	Prices(ProductRepository products) {
		this.products = products;
	}

	@Transactional
	public Mono<Product> raise(long id, BigDecimal amount) {
		return this.products.findById(id).map((product) -> product.raisedBy(amount)).flatMap(this.products::save);
	}

}
