package com.example.shop;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
class ShopApplicationTests {

	@Autowired
	private ProductRepository products;

	@Test
	void storesProducts() {
		this.products.save(new Product("tea"));
		assertThat(this.products.findAll()).extracting(Product::getName).containsExactly("pencil", "tea");
	}

}
