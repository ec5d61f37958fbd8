package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.util.Arrays;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the lateral joins of HQL.
 */
@ExtendWith(DqliteExtension.class)
class LateralTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					left join | o.price | order by o.id limit 1         | [[1, 9.50], [2, 9.50], [3, 10.25], [4, null]]
					join      | o.price | order by o.price desc limit 2 | [[1, 9.50], [1, 10.25], [2, 9.50], [2, 10.25], [3, 10.25]]
					join      | sum(o.price) | ''                       | [[1, 29.25], [2, 19.75], [3, 10.25], [4, null]]
					""")
	void queryRunsForEachRow(String join, String item, String rest, String expected, TestDatabase database) {
		String hql = "select b.id, x.v from Bid b %s lateral (select %s as v from Bid o where o.id > b.id %s) x order by b.id, x.v"
			.formatted(join, item, rest);
		database.create(Bid.class).inSession((session) -> {
			database.execute("insert into Bid (id, price) values (1, 1), (2, 9.5), (3, 9.5), (4, 10.25)");
			assertThat(Arrays.deepToString(session.createQuery(hql, Object[].class).list().toArray()))
				.isEqualTo(expected);
		});
	}

	@Entity(name = "Bid")
	static class Bid {

		@Id
		long id;

		BigDecimal price = BigDecimal.ZERO;

	}

}
