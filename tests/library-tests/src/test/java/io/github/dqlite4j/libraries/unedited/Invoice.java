package io.github.dqlite4j.libraries.unedited;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Set;

import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;

@Entity
class Invoice {

	@Id
	@GeneratedValue
	@Nullable Long id;

	@Version
	@Nullable Long version;

	String code = "";

	@Column(precision = 12, scale = 2)
	BigDecimal total = BigDecimal.ZERO;

	@Nullable Instant issued;

	@Nullable LocalDate due;

	boolean paid;

	@ElementCollection
	@CollectionTable(name = "invoice_line")
	@Column(name = "article")
	Set<String> lines = new HashSet<>();

}
