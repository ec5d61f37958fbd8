package io.github.dqlite4j.reactive;

import java.math.BigDecimal;

import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;

record Product(@Id Long id, String name, BigDecimal price, @Version Long version) {

	static Product of(String name, String price) {
		return new Product(null, name, new BigDecimal(price), null);
	}

	Product raisedBy(BigDecimal amount) {
		return new Product(this.id, this.name, this.price.add(amount), this.version);
	}

}
