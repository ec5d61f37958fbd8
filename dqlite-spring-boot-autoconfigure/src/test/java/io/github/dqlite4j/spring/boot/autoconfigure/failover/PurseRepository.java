package io.github.dqlite4j.spring.boot.autoconfigure.failover;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

/**
 * A repository with a bulk update of several tables.
 */
interface PurseRepository extends JpaRepository<Purse, Long> {

	@Modifying
	@Query("update Wallet set coins = coins + 1, notes = 1")
	void fillWallets();

}
