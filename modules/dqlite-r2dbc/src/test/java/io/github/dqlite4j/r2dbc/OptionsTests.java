package io.github.dqlite4j.r2dbc;

import java.time.Duration;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactoryOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link FactoryOptions}.
 */
class OptionsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			r2dbc:dqlite://a/app                                   | //a:9001/app
			r2dbc:dqlite://a:1,b,c:3/app?strict=true               | //a:1,b:9001,c:3/app
			r2dbc:dqlite://a:1/app?unicodeOrder=true               | //a:1/app?unicodeOrder=true
			r2dbc:dqlite://a:1/app?verbatim=true                   | //a:1/app?verbatim=true
			r2dbc:dqlite://[::1]:7/app                             | //[::1]:7/app
			r2dbc:dqlite://%5B::1%5D:7,%5B::2%5D/app               | //[::1]:7,[::2]:9001/app
			r2dbc:dqlite://user:secret@db_1:7/app                  | //db_1:7/app
			r2dbcs:dqlite://a/app                                  | //a/app?ssl=true
			r2dbc:dqlite://a/app?connectTimeout=PT2S&readTimeout=0 | //a/app?connectTimeout=2s&readTimeout=0
			r2dbc:dqlite://a/app?slowQueryThreshold=PT1S           | //a/app?slowQueryThreshold=1s
			r2dbc:dqlite://a/app?busyTimeout=1d&maxMessageSize=1MB | //a/app?busyTimeout=24h&maxMessageSize=1048576
			r2dbc:dqlite://a/app?lockWaitTimeout=PT1M              | //a/app?busyTimeout=1m
			r2dbc:dqlite://a/app?lockWaitTimeout=2s&maxSize=3      | //a/app?busyTimeout=2s
			r2dbc:dqlite://a/app?applicationName=PT%26x            | //a/app?applicationName=PT%26x
			""")
	void urlMeansTheSameAsThatOfJdbc(String url, String jdbc) {
		ConnectionOptions expected = DqliteUrl.parse("jdbc:dqlite:" + jdbc);
		assertThat(DqliteConnectionFactoryProvider.connectionOptions(ConnectionFactoryOptions.parse(url)))
			.isEqualTo(expected);
		assertThat(DqliteConnectionFactoryProvider
			.connectionOptions(DqliteConnectionFactoryProvider.factoryOptions(expected))).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			r2dbc:dqlite://a                                      | the database is missing
			r2dbc:dqlite:///app                                   | the host is missing
			r2dbc:dqlite:mem://a/app                              | the protocol mem is unknown
			r2dbc:dqlite://a/app?strikt=true                      | the key strikt is unknown
			r2dbc:dqlite://a/app?statementTimeout=soon            | value 'soon' of statementTimeout is not a time
			r2dbc:dqlite://a/app?statementTimeout=PT-1S           | value 'PT-1S' of statementTimeout is not a time
			r2dbc:dqlite://a/app?lockWaitTimeout=1&busyTimeout=1  | remove one of them
			r2dbc:dqlite://a/app?strict=false                     | is no longer possible
			r2dbc:dqlite://a/app%3Fstrict=true                    | contains a question mark
			r2dbc:dqlite://a/app?sslContext=x                     | must be a Supplier
			""")
	void wrongUrlIsRefused(String url, String message) {
		assertThatIllegalArgumentException().isThrownBy(() -> ConnectionFactories.get(url))
			.withMessageContaining(message);
	}

	@Test
	void typedOptionsAreAccepted() {
		FactoryOptions options = FactoryOptions.parse(ConnectionFactoryOptions.builder()
			.option(ConnectionFactoryOptions.HOST, "a,b:2")
			.option(ConnectionFactoryOptions.PORT, 7)
			.option(ConnectionFactoryOptions.DATABASE, "app")
			.option(ConnectionFactoryOptions.CONNECT_TIMEOUT, Duration.ofSeconds(2))
			.option(ConnectionFactoryOptions.STATEMENT_TIMEOUT, Duration.ofMillis(1500))
			.build());
		assertThat(options.connection()).isEqualTo(DqliteUrl.parse("jdbc:dqlite://a:7,b:2/app?connectTimeout=2s"));
		assertThat(options.statementTimeout()).hasMillis(1500);
	}

	@Test
	void passwordIsNotShown() {
		ConnectionOptions options = DqliteUrl
			.parse("jdbc:dqlite://a/app?sslCert=c.pem&sslKey=k.pem&sslKeyPassword=hush");
		ConnectionFactoryOptions converted = DqliteConnectionFactoryProvider.factoryOptions(options);
		assertThat(converted + " " + ConnectionFactories.get(converted)).doesNotContain("hush");
		assertThat(DqliteConnectionFactoryProvider.connectionOptions(converted)).isEqualTo(options);
	}

}
