package io.github.dqlite4j.sample.idempotency;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Runs a write at most once for each key. The client chooses the key, and sends it again
 * with each attempt, to any instance.
 * <p>
 * The key is stored in the transaction of the write, so either both are saved or neither.
 * It is stored first: a second attempt at the same time waits for that row, and then
 * finds the response.
 */
@Service
public class SavedRequests {

	/**
	 * The header with the key, which is a UUID.
	 */
	public static final String KEY = "Idempotency-Key";

	private static final Duration KEPT = Duration.ofDays(7);

	private final JdbcClient jdbc;

	private final JsonMapper json;

	SavedRequests(JdbcClient jdbc, JsonMapper json) {
		this.jdbc = jdbc;
		this.json = json;
	}

	/**
	 * Run a write, unless it was already saved.
	 * @param <T> the type of the response
	 * @param key the key, or {@code null} to run the write in any case
	 * @param request the name of the operation and its arguments
	 * @param type the type of the response
	 * @param write the write
	 * @return the response of the attempt that was saved
	 * @throws KeyReusedException if that attempt had other arguments
	 */
	@Transactional
	public <T> T once(@Nullable UUID key, List<?> request, Class<T> type, Supplier<T> write) {
		if (key == null) {
			return write.get();
		}
		String text = this.json.writeValueAsString(request);
		OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC);
		int inserted = this.jdbc
			.sql("insert into saved_request (id, request, saved_at) values (?, ?, ?) on conflict do nothing")
			.params(key, text, now)
			.update();
		if (inserted == 0) {
			return this.json.readValue(savedResponse(key, text), type);
		}
		T response = write.get();
		this.jdbc.sql("update saved_request set response = ? where id = ?")
			.params(this.json.writeValueAsString(response), key)
			.update();
		this.jdbc.sql("delete from saved_request where saved_at < ?").param(now.minus(KEPT)).update();
		return response;
	}

	/**
	 * Run a write without a response, unless it was already saved.
	 * @param key the key, or {@code null} to run the write in any case
	 * @param request the name of the operation and its arguments
	 * @param write the write
	 * @throws KeyReusedException if the attempt that was saved had other arguments
	 */
	@Transactional
	public void once(@Nullable UUID key, List<?> request, Runnable write) {
		once(key, request, Boolean.class, () -> {
			write.run();
			return true;
		});
	}

	private String savedResponse(UUID key, String request) {
		return this.jdbc.sql("select response from saved_request where id = ? and request = ?")
			.params(key, request)
			.query(String.class)
			.optional()
			.orElseThrow(KeyReusedException::new);
	}

}
