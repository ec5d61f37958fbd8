package io.github.dqlite4j.benchmarks.wide.unseen;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import io.github.dqlite4j.benchmarks.wide.jpa.Payment;
import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Window;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Query;

/**
 * The repository of payments.
 */
interface Payments extends JpaRepository<Payment, UUID> {

	Optional<Payment> findFirstByAccountIdOrderByBookedDesc(long account);

	Window<Payment> findFirst25ByCurrencyOrderByAmountDescIdAsc(String currency, ScrollPosition position);

	@Query("""
			select p from Payment p join fetch p.account a where (:email is null or a.email = :email)
			and (:least is null or p.amount >= :least)""")
	Slice<Payment> search(@Nullable String email, @Nullable BigDecimal least, Pageable page);

	List<Payment> findByAccountIdIn(Collection<Long> accounts);

}
