package io.github.dqlite4j.benchmarks.wide.jpa;

import java.util.Optional;
import java.util.UUID;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.JpaRepository;

/**
 * The repository of accounts.
 */
@SuppressWarnings("checkstyle:MissingJavadocMethod")
public interface Accounts extends JpaRepository<Account, Long> {

	Optional<Account> findByEmail(String email);

	boolean existsByPublicId(UUID publicId);

	Page<Account> findByNameContainingIgnoreCase(String text, Pageable page);

}
