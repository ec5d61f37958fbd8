package io.github.dqlite4j.benchmarks.wide.jpa;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import org.jspecify.annotations.NullUnmarked;

/**
 * Money from an account. Its key is a random UUID, and its amount a wide decimal.
 */
@Entity
@NullUnmarked
public class Payment implements Shown {

	@Id
	private UUID id;

	@ManyToOne(fetch = FetchType.LAZY)
	private Account account;

	private BigDecimal amount;

	private String currency;

	private Instant booked;

	public BigDecimal getAmount() {
		return this.amount;
	}

	public void setAmount(BigDecimal amount) {
		this.amount = amount;
	}

	@Override
	public List<Object> shown() {
		return Arrays.asList(this.id, this.amount, this.currency, this.booked);
	}

}
