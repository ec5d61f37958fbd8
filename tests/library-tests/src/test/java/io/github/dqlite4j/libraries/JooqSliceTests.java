package io.github.dqlite4j.libraries;

import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jooq.test.autoconfigure.JooqTest;

import static org.assertj.core.api.Assertions.assertThat;

@JooqTest(properties = "libraries=jooq")
class JooqSliceTests {

	@Autowired
	private DSLContext dsl;

	@Test
	void hasADatabaseWithoutConfiguration() {
		assertThat(this.dsl.dialect()).isEqualTo(SQLDialect.POSTGRES);
		String url = this.dsl.connectionResult((connection) -> connection.getMetaData().getURL());
		assertThat(url).startsWith("jdbc:dqlite:");
		assertThat(this.dsl.selectOne().fetchSingle().value1()).isEqualTo(1);
	}

}
