package io.github.dqlite4j.libraries.eclipselink;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;

@Entity
class Payment {

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	@Nullable Long id;

	@Version
	int version;

	BigDecimal amount = new BigDecimal("0.10");

	LocalDate due = LocalDate.of(2026, 3, 4);

	LocalDateTime made = LocalDateTime.of(2026, 3, 1, 10, 30);

	boolean settled;

}
