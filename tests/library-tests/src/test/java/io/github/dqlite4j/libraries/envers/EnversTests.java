package io.github.dqlite4j.libraries.envers;

import java.util.List;

import io.github.dqlite4j.libraries.LibraryTest;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import org.hibernate.envers.AuditReader;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.Audited;
import org.hibernate.envers.query.AuditEntity;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Hibernate Envers: earlier versions of entities.
 */
@LibraryTest({ "libraries=hibernate", "spring.jpa.hibernate.ddl-auto=create" })
class EnversTests {

	@Autowired
	private EntityManager entities;

	@Autowired
	private TransactionTemplate transactions;

	@Test
	void findsEarlierVersions() {
		Contract contract = new Contract();
		contract.text = "first";
		contract.parties = List.of("Ada");
		this.transactions.executeWithoutResult((status) -> this.entities.persist(contract));
		this.transactions.executeWithoutResult((status) -> {
			Contract changed = this.entities.find(Contract.class, contract.id);
			changed.text = "second";
			changed.parties.add("Bob");
		});
		this.transactions
			.executeWithoutResult((status) -> this.entities.remove(this.entities.find(Contract.class, contract.id)));
		this.transactions.executeWithoutResult((status) -> {
			AuditReader history = AuditReaderFactory.get(this.entities);
			List<Number> revisions = history.getRevisions(Contract.class, contract.id);
			assertThat(revisions).hasSize(3);
			Contract first = history.find(Contract.class, contract.id, revisions.get(0));
			assertThat(first.text).isEqualTo("first");
			assertThat(first.parties).containsExactly("Ada");
			assertThat(history.find(Contract.class, contract.id, revisions.get(1)).parties).hasSize(2);
			List<?> changes = history.createQuery()
				.forRevisionsOfEntity(Contract.class, true, true)
				.add(AuditEntity.property("text").hasChanged())
				.getResultList();
			assertThat(changes).isNotEmpty();
		});
	}

	@Entity
	@Audited(withModifiedFlag = true)
	static class Contract {

		@Id
		@GeneratedValue
		@Nullable Long id;

		@Nullable String text;

		@ElementCollection
		List<String> parties = List.of();

	}

}
