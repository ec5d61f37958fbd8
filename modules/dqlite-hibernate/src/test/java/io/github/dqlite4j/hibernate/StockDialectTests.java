package io.github.dqlite4j.hibernate;

import java.util.Map;

import org.hibernate.community.dialect.SQLiteDialect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests that the dialect doesn't have the defects of the one in
 * {@code hibernate-community-dialects}.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
class StockDialectTests {

	@ParameterizedTest
	@EnumSource
	void dqliteDialectIsCorrect(StockDefect defect, TestDatabase database) {
		defect.check(database, Map.of());
	}

	@ParameterizedTest
	@EnumSource
	void communityDialectHasTheDefect(StockDefect defect, TestDatabase database) {
		Map<String, Object> stock = Map.of("hibernate.dialect", SQLiteDialect.class.getName());
		assertThat(catchThrowable(() -> defect.check(database, stock))).as("defect of the community dialect")
			.isNotNull();
	}

}
