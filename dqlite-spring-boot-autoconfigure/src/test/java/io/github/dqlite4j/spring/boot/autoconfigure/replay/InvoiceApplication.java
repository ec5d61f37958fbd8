package io.github.dqlite4j.spring.boot.autoconfigure.replay;

import java.math.BigDecimal;
import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * An application without retries, with an entity for each kind of generated ID.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class InvoiceApplication {

	@Entity(name = "Invoice")
	static class Invoice {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		Long id;

		String name;

		BigDecimal total = BigDecimal.ZERO;

		@Version
		int version;

	}

	@Entity(name = "Line")
	static class Line {

		@Id
		@GeneratedValue(strategy = GenerationType.SEQUENCE)
		Long id;

		@ManyToOne
		Invoice invoice;

	}

	@Entity(name = "Payment")
	static class Payment {

		@Id
		@GeneratedValue
		UUID id;

		@ManyToOne
		Invoice invoice;

	}

}
