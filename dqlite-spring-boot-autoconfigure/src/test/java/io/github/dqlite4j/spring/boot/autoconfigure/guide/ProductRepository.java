package io.github.dqlite4j.spring.boot.autoconfigure.guide;

import java.util.Optional;
import java.util.stream.Stream;

import jakarta.persistence.LockModeType;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Window;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

/**
 * The repository in the documentation.
 */
interface ProductRepository extends JpaRepository<Product, Long> {

	@Lock(LockModeType.PESSIMISTIC_WRITE)
	Optional<Product> findByName(String name);

	Window<Product> findFirst2ByListedTrueOrderByNameAscIdAsc(ScrollPosition position);

	Stream<Product> streamAllBy();

}
