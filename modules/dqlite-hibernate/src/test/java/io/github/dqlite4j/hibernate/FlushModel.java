package io.github.dqlite4j.hibernate;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.jspecify.annotations.Nullable;

/**
 * The entities of the tests of flushes, which write their tables in alphabetical order.
 */
final class FlushModel {

	static final String CONTENT = """
			select 'apple ' || id || ' ' || version || ' ' || name from Apple
			union all select 'berry ' || id || ' ' || version || ' ' || name from Berry
			union all select 'tag ' || Berry_id || ' ' || tags from Berry_tags
			union all select 'cherry ' || id || ' ' || version || ' ' || name from Cherry
			union all select 'sour ' || id || ' ' || acid from SourCherry
			union all select 'note ' || id || ' ' || text from Note order by 1""";

	private FlushModel() {
	}

	static SessionFactory create(TestDatabase database, Map<String, Object> settings) {
		Map<String, Object> all = new HashMap<>(
				Map.of("hibernate.jdbc.batch_size", 50, "hibernate.order_updates", true));
		all.putAll(settings);
		SessionFactory factory = database.build("create", all, Apple.class, Berry.class, Cherry.class, SourCherry.class,
				Note.class);
		// unlike JPA's callbacks, these listeners run while batches wait
		EventListenerRegistry listeners = factory.unwrap(SessionFactoryImplementor.class).getEventListenerRegistry();
		listeners.getEventListenerGroup(EventType.POST_INSERT).appendListener((event) -> written(event.getEntity()));
		listeners.getEventListenerGroup(EventType.POST_UPDATE).appendListener((event) -> written(event.getEntity()));
		listeners.getEventListenerGroup(EventType.POST_DELETE).appendListener((event) -> written(event.getEntity()));
		return factory;
	}

	private static void written(Object entity) {
		if (entity instanceof Fruit fruit) {
			fruit.written();
		}
	}

	/**
	 * Return a new entity for each table.
	 */
	static List<Fruit> fruits(int id) {
		List<Fruit> fruits = List.of(new Apple(), new Berry(), new SourCherry());
		for (Fruit fruit : fruits) {
			fruit.id = id;
			fruit.name = "n" + id;
		}
		return fruits;
	}

	@MappedSuperclass
	abstract static class Fruit {

		@Id
		int id;

		@Version
		int version;

		@Column(unique = true, length = 8)
		String name = "";

		transient @Nullable Runnable listener;

		void written() {
			if (this.listener != null) {
				this.listener.run();
			}
		}

	}

	@Entity(name = "Apple")
	static class Apple extends Fruit {

	}

	@Entity(name = "Berry")
	static class Berry extends Fruit {

		@ElementCollection
		Set<String> tags = new HashSet<>();

	}

	@Entity(name = "Cherry")
	@Inheritance(strategy = InheritanceType.JOINED)
	static class Cherry extends Fruit {

	}

	@Entity(name = "SourCherry")
	static class SourCherry extends Cherry {

		int acid;

	}

	@Entity(name = "Note")
	static class Note {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		@Nullable Long id;

		String text = "entity";

	}

}
