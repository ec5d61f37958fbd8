package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.Properties;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the keys that are no longer a choice, and for the choice of the dialect.
 */
class RemovedKeysTests {

	private static final String URL = "jdbc:dqlite://127.0.0.1:9001/app";

	private final ConnectionOptions defaults = DqliteUrl.parse(URL);

	@ParameterizedTest
	@CsvSource({ "strict,true", "STRICT,True", "declaredTypeGuard,true", "typedKeys,true", "legacyKeyLabel,false",
			"groupCommit,true", "groupCommit,false" })
	void valueThatHoldsChangesNothingAndIsNotOffered(String key, String value) throws SQLException {
		String url = URL + "?" + key + "=" + value;
		assertThat(DqliteUrl.parse(url)).isEqualTo(this.defaults);
		assertThat(DqliteUrl.parse(URL, properties(key, value))).isEqualTo(this.defaults);
		assertThat(new DqliteDriver().getPropertyInfo(url, null)).noneMatch((info) -> info.name.equalsIgnoreCase(key));
		assertThat(OptionKey.all()).doesNotContainIgnoringCase(key);
	}

	@ParameterizedTest
	@CsvSource({ "strict,false,verbatim=true", "strict,no,dqlite check", "declaredTypeGuard,false,BOOL",
			"typedKeys,false,getString", "legacyKeyLabel,true,name of its column" })
	void otherValueFailsWithItsStep(String key, String value, String step) {
		String url = URL + "?" + key + "=" + value;
		assertThatIllegalArgumentException().isThrownBy(() -> new DqliteDataSource().setUrl(url))
			.withMessageContainingAll(key + "=" + value + " is no longer possible: remove the setting", step,
					"CHANGELOG.md");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> new DqliteDriver().connect(URL, properties(key, value)))
			.withMessageContaining(step)
			.matches((ex) -> "08001".equals(ex.getSQLState()));
	}

	@Test
	void builderRefusesTheModeWithoutStrict() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.defaults.toBuilder().strict(false))
			.withMessageContaining("strict=false is no longer possible");
	}

	@Test
	void verbatimAloneSurvivesBuildersAndUrls() {
		ConnectionOptions verbatim = DqliteUrl.parse(URL + "?strict=true").toBuilder().verbatim(true).build();
		assertThat(verbatim.toBuilder().build()).isEqualTo(verbatim);
		assertThat(DqliteUrl.format(verbatim)).isEqualTo(URL + "?verbatim=true");
		assertThat(DqliteUrl.parse(URL + "?verbatim=true")).isEqualTo(verbatim);
		assertThat(verbatim.toBuilder().verbatim(false).build()).isEqualTo(this.defaults);
	}

	@Test
	void bothDialectsContradictEachOther() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> DqliteUrl.parse(URL + "?verbatim=true", properties("strict", "true")))
			.withMessageContaining("strict and verbatim are both true");
	}

	@Test
	void removedKeyEndsAPassword() {
		String url = URL + "?sslKeyStore=own.p12&sslKeyStorePassword=open&strict=true";
		assertThat(DqliteUrl.secrets(DqliteUrl.parse(url))).containsEntry("sslKeyStorePassword", "open");
		assertThat(DqliteUrl.redact(url)).endsWith("Password=***&strict=true");
	}

	private static Properties properties(String key, String value) {
		Properties properties = new Properties();
		properties.setProperty(key, value);
		return properties;
	}

}
