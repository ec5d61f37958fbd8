package com.example.shop;

import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class ShopApplication {

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@Bean
	ApplicationRunner addAProduct(ProductRepository products) {
		return (arguments) -> {
			products.save(new Product("pencil"));
			LoggerFactory.getLogger(ShopApplication.class)
				.info("Products in the database: {}", products.findAll().size());
		};
	}

}
