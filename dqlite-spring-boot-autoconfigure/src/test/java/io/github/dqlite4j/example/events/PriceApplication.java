package io.github.dqlite4j.example.events;

import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEvents;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEventsMissed;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterWide;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/**
 * The example of docs/events.md. It is outside the packages that other tests scan.
 */
@SpringBootApplication
public class PriceApplication {

	@ClusterWide("price-changed")
	public record PriceChanged(long productId, BigDecimal price) {
	}

	/**
	 * Publishes and listens.
	 */
	public static class Prices {

		private final Map<Long, BigDecimal> board = new ConcurrentHashMap<>();

		private final JdbcClient jdbc;

		private final ClusterEvents events;

		Prices(JdbcClient jdbc, ClusterEvents events) {
			this.jdbc = jdbc;
			this.events = events;
		}

		@Transactional
		public void setPrice(long id, BigDecimal price) {
			this.jdbc.sql("update product set price = ? where id = ?").params(price, id).update();
			this.events.publish(new PriceChanged(id, price));
		}

		@EventListener
		public void show(PriceChanged event) {
			this.board.put(event.productId(), event.price());
		}

		@EventListener
		public void forget(ClusterEventsMissed event) {
			this.board.clear();
		}

		public Map<Long, BigDecimal> board() {
			return this.board;
		}

	}

}
