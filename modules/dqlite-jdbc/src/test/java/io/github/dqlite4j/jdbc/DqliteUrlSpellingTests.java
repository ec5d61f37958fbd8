package io.github.dqlite4j.jdbc;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.StringJoiner;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests that spaces, trailing separators and letter case do not change the meaning of a
 * URL.
 */
class DqliteUrlSpellingTests {

	private static final String BASE = "jdbc:dqlite://db1/app";

	private static final List<String> OPTIONS = List.of("connectTimeout=250ms", "leaderTimeout=1h", "readTimeout=2m",
			"busyTimeout=10s", "transactionMode=deferred", "statementCacheSize=3", "rowLocks=false", "ssl=true",
			"allowedNodes=db4:9002");

	private final Random random = new Random(24);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			'a:1, b:2/app'                           | a:1,b:2/app
			'a:1,b:2,/app'                           | a:1,b:2/app
			' a:1 , [::1]:2 , / app '                | a:1,[::1]:2/app
			'a/app/'                                 | a/app
			'a/app/?busyTimeout=10S'                 | a/app?busyTimeout=10s
			'a/app?busyTimeout=10s&'                 | a/app?busyTimeout=10s
			'a/app? '                                | a/app
			'a/app?allowedNodes=b:1, c:2,'           | a/app?allowedNodes=b:1,c:2
			'a/app?allowedNodes= &ssl=True'          | a/app?allowedNodes=&ssl=true
			'a/app?branch= Sale &sslRootCert= Ca.pem ' | a/app?branch=Sale&sslRootCert=Ca.pem
			""")
	void typedUrlMeansTheSameAsTheTidyOne(String typed, String tidy) {
		assertThat(DqliteUrl.parse("jdbc:dqlite://" + typed)).isEqualTo(DqliteUrl.parse("jdbc:dqlite://" + tidy));
	}

	@Test
	void anyMixOfSpacesAndLetterCaseMeansTheSame() {
		String tidy = "jdbc:dqlite://db1:1,db2/App?" + String.join("&", OPTIONS);
		for (int i = 0; i < 200; i++) {
			StringJoiner query = new StringJoiner("&");
			Properties properties = new Properties();
			for (String option : OPTIONS) {
				String[] pair = option.split("=");
				if (this.random.nextBoolean()) {
					query.add(typed(pair[0]) + "=" + typed(pair[1]));
				}
				else {
					properties.setProperty(typed(pair[0]), typed(pair[1]));
				}
			}
			String url = spaced("jdbc:dqlite://" + typed("db1:1") + "," + typed("db2") + maybe(",") + "/"
					+ spaced("App") + maybe("/") + "?" + query);
			assertThat(DqliteUrl.accepts(url)).as(url).isTrue();
			assertThat(DqliteUrl.parse(url, properties)).as(url).isEqualTo(DqliteUrl.parse(tidy));
		}
	}

	private String typed(String text) {
		return spaced(List.of(text, text.toUpperCase(Locale.ROOT), text.toLowerCase(Locale.ROOT))
			.get(this.random.nextInt(3)));
	}

	private String spaced(String text) {
		return maybe(" ") + text + maybe(" ") + maybe("\t");
	}

	private String maybe(String text) {
		return this.random.nextBoolean() ? text : "";
	}

	@Test
	void passwordsAndEncodedSpacesAreKept() {
		var options = DqliteUrl.parse(BASE + "?sslCert=a&sslKey=Key%20& sslKeyPassword = Open ");
		assertThat(options.tls().key()).isEqualTo(Path.of("Key "));
		assertThat(DqliteUrl.secrets(options)).containsExactly(Map.entry("sslKeyPassword", " Open "));
		assertThat(DqliteUrl.parse(DqliteUrl.format(options), DqliteUrl.secrets(options))).isEqualTo(options);
	}

	@Test
	void passwordIsHiddenInAnySpelling() {
		assertThat(DqliteUrl.redact(BASE + "? SSLKEYPASSWORD = geheim & busytimeout = 1s"))
			.isEqualTo(BASE + "? SSLKEYPASSWORD=***& busytimeout = 1s");
	}

	@Test
	void keyInTwoSpellingsIsSetTwice() {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(BASE + "?busyTimeout=1s&BUSYTIMEOUT=2s"))
			.withMessageEndingWith("the key busyTimeout is set twice");
		Properties properties = new Properties();
		properties.setProperty("busytimeout", "2s");
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(BASE + "?busyTimeout=1s", properties))
			.withMessageContaining("the key busyTimeout is set both in the URL and as a property");
		properties.setProperty("busyTimeout", "3s");
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(BASE, properties))
			.withMessageEndingWith("the key busyTimeout is set twice");
	}

	@ParameterizedTest
	@ValueSource(strings = { ",/app", " /app", "a,,b/app", "a b/app", "a/ /", "a/app//",
			"a/app?sslCert=a&sslKey=b&sslKeyPassword=ends-with&" })
	void whatMayHideAMistakeIsRejected(String rest) {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse("jdbc:dqlite://" + rest));
	}

}
