package io.github.dqlite4j.libraries.unedited;

import java.math.BigDecimal;
import java.time.Instant;

import jakarta.persistence.LockModeType;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;

interface Invoices extends JpaRepository<Invoice, Long> {

	@EntityGraph(attributePaths = "lines")
	Invoice findWithLinesByCode(String code);

	@Lock(LockModeType.PESSIMISTIC_WRITE)
	Invoice findLockedByCode(String code);

	Page<Invoice> findByIssuedAfterAndCodeStartingWithIgnoreCase(Instant issued, String prefix, Pageable page);

	@Query("select sum(total) from Invoice")
	BigDecimal sumOfTotals();

}
