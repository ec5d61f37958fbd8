package io.github.dqlite4j.client;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for preparing and evicting statements.
 */
class StatementCacheTests {

	@Test
	void statementIsPreparedOnSecondUse() {
		StatementCache cache = new StatementCache(2);
		assertThat(cache.idOf("a")).isEqualTo(-1);
		assertThat(cache.isUsedAgain("a")).isFalse();
		assertThat(cache.isUsedAgain("a")).isTrue();
		cache.prepared("a", 0);
		assertThat(cache.idOf("a")).isZero();
		assertThat(cache.takeEvicted()).isEmpty();
	}

	@Test
	void leastRecentlyUsedStatementIsEvicted() {
		StatementCache cache = new StatementCache(2);
		cache.prepared("a", 0);
		cache.prepared("b", 1);
		cache.idOf("a");
		cache.prepared("c", 2);
		assertThat(cache.idOf("b")).isEqualTo(-1);
		assertThat(cache.idOf("a")).isZero();
		assertThat(cache.idOf("c")).isEqualTo(2);
		assertThat(cache.takeEvicted()).containsExactly(1);
		assertThat(cache.takeEvicted()).isEmpty();
	}

	@Test
	void unpreparedStatementsAreNotClosed() {
		StatementCache cache = new StatementCache(1);
		assertThat(cache.isUsedAgain("a")).isFalse();
		assertThat(cache.isUsedAgain("b")).isFalse();
		assertThat(cache.isUsedAgain("a")).isFalse();
		assertThat(cache.takeEvicted()).isEmpty();
	}

	@Test
	void cacheOfSizeZeroKeepsNothing() {
		StatementCache cache = new StatementCache(0);
		assertThat(cache.isUsedAgain("a")).isFalse();
		assertThat(cache.isUsedAgain("a")).isFalse();
		cache.prepared("a", 3);
		assertThat(cache.idOf("a")).isEqualTo(-1);
		assertThat(cache.takeEvicted()).containsExactly(3);
	}

}
