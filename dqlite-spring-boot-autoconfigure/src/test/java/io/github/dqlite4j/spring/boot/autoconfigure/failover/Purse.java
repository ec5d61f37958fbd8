package io.github.dqlite4j.spring.boot.autoconfigure.failover;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;

/**
 * An entity with several tables, for whose bulk updates Hibernate needs a temporary one.
 */
@Entity
@Inheritance(strategy = InheritanceType.JOINED)
class Purse {

	@Id
	long id;

	int coins;

	@Entity(name = "Wallet")
	static class Wallet extends Purse {

		int notes;

	}

}
