package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import javax.cache.annotation.CacheResult;

import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The service of the tests. Each load runs {@code then} after it has read. */
@CacheConfig("prices")
class Prices {

	private final JdbcTemplate jdbc;

	private final AtomicInteger loads = new AtomicInteger();

	Prices(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	public int loads() {
		return this.loads.get();
	}

	public int load(int id, Runnable then) {
		this.loads.incrementAndGet();
		int price = this.jdbc.queryForObject("select amount from price where id = ?", Integer.class, id);
		then.run();
		return price;
	}

	public int write(int id) {
		return this.jdbc.queryForObject("update price set amount = amount + 1 where id = ? returning amount",
				Integer.class, id);
	}

	@Cacheable(key = "#id")
	@Transactional(readOnly = true)
	public int get(int id, Runnable then) {
		return load(id, then);
	}

	@Cacheable(key = "#id", sync = true)
	public int getOnce(int id, Runnable then) {
		return load(id, then);
	}

	@Cacheable(key = "#id")
	public CompletableFuture<Integer> future(int id, Runnable then) {
		return CompletableFuture.supplyAsync(() -> load(id, then));
	}

	@Cacheable(key = "#id", sync = true)
	public CompletableFuture<Integer> futureOnce(int id, Runnable then) {
		return future(id, then);
	}

	@CacheResult(cacheName = "prices")
	public int standardGet(@javax.cache.annotation.CacheKey int id, Runnable then) {
		return load(id, then);
	}

	@CacheEvict
	@Transactional
	public int raise(int id) {
		return write(id);
	}

	@CacheEvict(key = "#id")
	public void set(int id, int amount) {
		this.jdbc.update("update price set amount = ? where id = ?", amount, id);
	}

	@CacheEvict
	public void forget(int id) {
	}

	@CachePut
	@Transactional
	public int raiseAndPut(int id) {
		return write(id);
	}

	@CacheEvict(allEntries = true, beforeInvocation = true)
	@Transactional
	public int raiseAndClear(int id) {
		return write(id);
	}

	@javax.cache.annotation.CacheRemove(cacheName = "prices")
	@Transactional
	public int standardRaise(int id) {
		return write(id);
	}

	@CachePut(key = "#id")
	public int raiseWithoutTransaction(int id, Runnable then) {
		int price = write(id);
		then.run();
		return price;
	}

}
