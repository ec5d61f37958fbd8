package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToOne;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.JdbcType;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.OnDelete;
import org.hibernate.annotations.OnDeleteAction;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.H2Dialect;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.dialect.type.PostgreSQLEnumJdbcType;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the scripts that Hibernate generates for other databases, which many
 * applications keep as their first migration.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class ForeignExportTests {

	private static final Class<?>[] ENTITIES = { Owner.class, Pet.class, Tag.class };

	@ParameterizedTest
	@ValueSource(classes = { PostgreSQLDialect.class, H2Dialect.class, MySQLDialect.class })
	void exportRunsAndIsValid(Class<? extends Dialect> dialect, TestDatabase database) {
		SchemaScript.create(dialect, ENTITIES).forEach(database::execute);
		SessionFactory factory = database.build("validate", Map.of(), ENTITIES);
		Tag tag = new Tag();
		Owner owner = new Owner();
		Pet pet = new Pet();
		pet.owner = owner;
		pet.tags.add(tag);
		factory.inTransaction((session) -> {
			session.persist(tag);
			session.persist(owner);
			session.persist(pet);
		});
		factory.inTransaction((session) -> assertThat(session.find(Pet.class, pet.id)).usingRecursiveComparison()
			.ignoringCollectionOrder()
			.isEqualTo(pet));
		assertThatIllegalStateException().isThrownBy(() -> database.execute("update pet set size = 'HUGE'"));
		assertThatIllegalStateException().isThrownBy(() -> database.execute("update pet set owner_id = 99"));
		database.execute("delete from pet_tag; delete from owner");
		assertThat(database.query("select count(*) from pet")).containsExactly("0");
		SchemaScript.drop(dialect, ENTITIES).forEach(database::execute);
		assertThat(database.query("select name from sqlite_schema where name not like '_qlite%'")).isEmpty();
	}

	@Test
	void sequenceContinuesTheTableOfMySql(TestDatabase database) {
		database.execute("create table ticket (id bigint primary key); create table ticket_id_seq (next_val bigint); "
				+ "insert into ticket_id_seq values (700)");
		database.build("none", Map.of(), Ticket.class).inTransaction((session) -> session.persist(new Ticket()));
		database.build("update", Map.of(), Ticket.class).inTransaction((session) -> session.persist(new Ticket()));
		assertThat(database.query("select id from ticket order by id")).containsExactly("700", "701");
	}

	@Test
	void namedEnumOfPostgreSqlIsValid(TestDatabase database) {
		Class<?>[] entities = { Shirt.class };
		SchemaScript.create(PostgreSQLDialect.class, entities).forEach(database::execute);
		SessionFactory factory = database.build("validate", Map.of(), entities);
		factory.inTransaction((session) -> session.persist(new Shirt()));
		factory.inTransaction((
				session) -> assertThat(session.createQuery("from shirt where size = :size and cut = :size", Shirt.class)
					.setParameter("size", Size.LARGE)
					.getSingleResult().size).isEqualTo(Size.LARGE));
		SchemaScript.drop(PostgreSQLDialect.class, entities).forEach(database::execute);
	}

	@Test
	void sequenceOfASerialColumnIsValid(TestDatabase database) {
		database.execute("create table ticket (id bigserial primary key); insert into ticket default values");
		Ticket ticket = new Ticket();
		database.build("validate", Map.of(), Ticket.class).inTransaction((session) -> session.persist(ticket));
		database.execute("insert into ticket default values");
		assertThat(database.query("select id from ticket order by id")).containsExactly("1", "2", "3");
	}

	@Entity(name = "ticket")
	static class Ticket {

		@Id
		@GeneratedValue(generator = "ticket")
		@SequenceGenerator(name = "ticket", sequenceName = "ticket_id_seq", allocationSize = 1)
		@Nullable Long id;

	}

	enum Size {

		SMALL, LARGE

	}

	@Entity(name = "shirt")
	static class Shirt {

		@Id
		long id;

		@Enumerated(EnumType.STRING)
		@JdbcTypeCode(SqlTypes.NAMED_ENUM)
		Size size = Size.LARGE;

		@Enumerated(EnumType.STRING)
		@JdbcType(PostgreSQLEnumJdbcType.class)
		Size cut = Size.LARGE;

	}

	@Entity(name = "tag")
	static class Tag {

		@Id
		@GeneratedValue
		@Nullable UUID id;

	}

	@Entity(name = "owner")
	@Table(comment = "who has pets", indexes = @Index(columnList = "name desc"),
			uniqueConstraints = @UniqueConstraint(columnNames = { "name", "letter" }))
	static class Owner {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		@Nullable Long id;

		@Version
		int version;

		@Column(nullable = false, length = 30, unique = true, comment = "a hint")
		@ColumnDefault("'nobody'")
		String name = "007";

		char letter = 'a';

		@OneToOne
		@Nullable Pet favourite;

	}

	@Entity(name = "pet")
	static class Pet {

		@Id
		@GeneratedValue
		@Nullable Long id;

		@ManyToOne(optional = false)
		@OnDelete(action = OnDeleteAction.CASCADE)
		@Nullable Owner owner;

		@ManyToMany
		Set<Tag> tags = new HashSet<>();

		@ElementCollection
		Set<String> names = new HashSet<>();

		boolean flag = true;

		byte tiny = 1;

		short medium = 2;

		float approximate = 1.5f;

		double precise = 2.25;

		BigDecimal price = new BigDecimal("12.50");

		BigInteger huge = BigInteger.TEN;

		@Enumerated(EnumType.STRING)
		Size size = Size.LARGE;

		Size ordinal = Size.LARGE;

		LocalDate born = LocalDate.of(2030, 1, 2);

		LocalTime fed = LocalTime.of(9, 30);

		LocalDateTime seen = LocalDateTime.of(2030, 1, 2, 9, 30);

		Instant moment = Instant.parse("2030-01-02T09:30:00.123456Z");

		OffsetDateTime withOffset = this.moment.atOffset(ZoneOffset.UTC);

		ZonedDateTime withZone = this.moment.atZone(ZoneOffset.UTC);

		OffsetTime timeWithOffset = OffsetTime.of(9, 30, 0, 0, ZoneOffset.UTC);

		Duration nap = Duration.ofMinutes(90);

		Year since = Year.of(2030);

		UUID chip = new UUID(1, 2);

		byte[] bytes = { 0, -1 };

		@Lob
		byte[] picture = { 1, 2 };

		@Lob
		String story = "007";

		@Column(length = 100_000)
		String longText = "007";

		@JdbcTypeCode(SqlTypes.JSON)
		Map<String, String> extras = Map.of("a", "b");

	}

}
