package io.github.dqlite4j.compatibility.api;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import io.github.dqlite4j.client.AllowedNodes;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.TransactionMode;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.Password;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.TestCertificates;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.MergeOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the options of connections, TLS and merges. Nothing connects.
 */
class OptionsApiTests {

	private static final String URL = "jdbc:dqlite://127.0.0.1:9001/app";

	private final ConnectionOptions defaults = DqliteUrl.parse(URL);

	@Test
	void constructorTakesTheComponents() {
		ConnectionOptions given = this.defaults;
		assertThat(new ConnectionOptions(given.nodes(), given.database(), given.connectTimeout(), given.leaderTimeout(),
				given.readTimeout(), given.busyTimeout(), given.transactionMode(), given.statementCacheSize(),
				given.maxMessageSize(), given.maxBufferedResult(), true, null, null, null, "shop", false, Duration.ZERO,
				true, true, false, false, false, false, true))
			.isEqualTo(DqliteUrl.parse(URL + "?applicationName=shop"));
	}

	@Test
	void orderOfTextsIsThatOfTheDatabaseUnlessItIsSet() {
		ConnectionOptions on = DqliteUrl.parse(URL + "?unicodeOrder=true");
		ConnectionOptions off = DqliteUrl.parse(URL + "?unicodeOrder=false");
		assertThat(this.defaults.unicodeOrder() || this.defaults.codePointOrder()).isFalse();
		assertThat(on.unicodeOrder() && !on.codePointOrder()).isTrue();
		assertThat(off.codePointOrder() && !off.unicodeOrder()).isTrue();
	}

	@Test
	void allowListIsThatOfTheUrl() {
		assertThat(DqliteUrl.parse(URL + "?allowedNodes=10.0.0.0/8").allowList())
			.isEqualTo(AllowedNodes.parse(List.of("10.0.0.0/8")));
	}

	@Test
	void builderOfTlsSetsThePasswordAndTheCheckOfHosts() {
		TlsOptions options = TlsOptions.builder()
			.cert(Path.of("client.pem"))
			.key(Path.of("client-key.pem"))
			.keyPassword(new Password("word"))
			.verifyHostName(false)
			.build();
		assertThat(options.keyPassword()).isEqualTo(new Password("word"));
		assertThat(options.verifyHostName()).isFalse();
	}

	@Test
	void optionsOfANodeNameTheirValues() {
		assertThat(NodeOptions.of(Path.of("/data")).with(NodeKey.VOTERS, "5").toString())
			.startsWith("data-dir: /data, ")
			.contains("voters: 5", "standbys: 3");
	}

	@Test
	void builderSetsTheLimitsOfTheUrl() {
		ConnectionOptions options = ConnectionOptions.builder()
			.nodes(List.of(NodeAddress.parse("127.0.0.1:9001")))
			.database("app")
			.connectTimeout(Duration.ofSeconds(1))
			.leaderTimeout(Duration.ofSeconds(2))
			.readTimeout(Duration.ofSeconds(3))
			.busyTimeout(Duration.ofSeconds(4))
			.transactionMode(TransactionMode.DEFERRED)
			.statementCacheSize(5)
			.maxMessageSize(600_000)
			.maxBufferedResult(700_000)
			.rewriteBatchedInserts(false)
			.allowedNodes(AllowedNodes.parse(List.of("db2:7")))
			.build();
		assertThat(options).isEqualTo(DqliteUrl.parse(URL + "?connectTimeout=1s&leaderTimeout=2s&readTimeout=3s"
				+ "&busyTimeout=4s&transactionMode=deferred&statementCacheSize=5&maxMessageSize=600000"
				+ "&maxBufferedResult=700000&rewriteBatchedInserts=false&allowedNodes=db2:7"));
		assertThat(options.allowedNodes()).containsExactly(NodeAddress.parse("db2:7"));
	}

	@Test
	void builderSetsWhatTheUrlSets() {
		assertThat(this.defaults.toBuilder().strict(true).build()).isEqualTo(this.defaults);
		assertThat(this.defaults.strict()).isTrue();
		assertThat(this.defaults.toBuilder().verbatim(true).build()).isEqualTo(DqliteUrl.parse(URL + "?verbatim=true"));
		assertThat(this.defaults.toBuilder().abortOnError(false).build())
			.isEqualTo(DqliteUrl.parse(URL + "?abortOnError=false"));
		assertThat(this.defaults.toBuilder().slowQueryThreshold(Duration.ofSeconds(2)).build().slowQueryThreshold())
			.hasSeconds(2);
	}

	@Test
	void dataVersionIsRemovedAndTheRestIsKept() {
		ConnectionOptions options = DqliteUrl.parse(URL + "?branch=side&at=v1&applicationName=shop");
		assertThat(options.dataVersion()).extracting(DataVersion::branch, DataVersion::at)
			.containsExactly("side", "v1");
		assertThat(options.withoutDataVersion().dataVersion()).isNull();
		assertThat(options.withoutDataVersion().applicationName()).isEqualTo("shop");
	}

	@Test
	void allowedNodesSurviveTheirText() {
		AllowedNodes nodes = AllowedNodes.parse(NodeAddress.split("db1:9001, 10.0.0.0/8,"));
		assertThat(nodes.toString()).isEqualTo("db1:9001,10.0.0.0/8");
		AllowedNodes again = AllowedNodes.parse(NodeAddress.split(nodes.toString()));
		assertThat(List.of(again, AllowedNodes.parse(List.of("db1")))).map(nodes::equals).containsExactly(true, false);
		assertThat(nodes.hashCode()).isEqualTo(again.hashCode());
	}

	@Test
	void secretsAreComparedButNotPrinted() {
		ClusterSecret secret = ClusterSecret.generate();
		ClusterSecret again = ClusterSecret.parse(secret.text());
		ClusterSecret changing = ClusterSecret.parse(secret.text() + ",plain");
		assertThat(List.of(again, changing)).map(secret::equals).containsExactly(true, false);
		assertThat(secret.hashCode()).isEqualTo(again.hashCode());
		assertThat(secret.isToken()).isFalse();
		assertThat(List.of(ClusterSecret.parse("plain"), changing, secret)).map(ClusterSecret::isPlain)
			.containsExactly(true, false, false);
		assertThat(secret.acceptsPlainText()).isFalse();
		assertThat(changing.acceptsPlainText()).isTrue();
		assertThat(changing.toString()).isEqualTo("***,plain");
		assertThat(new Password("open")).extracting(Password::value, Password::toString).containsExactly("open", "***");
		assertThat(Stream.of(OptionKey.values()).filter(OptionKey::isSecret)).containsExactlyInAnyOrder(
				OptionKey.SSL_KEY_PASSWORD, OptionKey.SSL_KEY_STORE_PASSWORD, OptionKey.SSL_TRUST_STORE_PASSWORD);
	}

	@Test
	void secretIsReadFromTheEnvironment(@TempDir Path directory) throws Exception {
		String text = ClusterSecret.generate().text();
		assertThat(secretWith("DQLITE_SECRET=" + text, directory.resolve("set"))).contains("secret: " + text);
		assertThat(secretWith("-uDQLITE_SECRET", directory.resolve("unset"))).contains("secret: none");
		assertThat(secretWith("DQLITE_SECRET=", directory.resolve("empty"))).contains("DQLITE_SECRET can't be used");
	}

	private static String secretWith(String variable, Path log) throws Exception {
		try (JavaProcess process = JavaProcess.start(log, List.of("env", variable),
				List.of("-cp", System.getProperty("java.class.path"), SecretMain.class.getName()))) {
			return process.awaitEnd();
		}
	}

	@Test
	void copyOfTlsOptionsKeepsEachStoreWithItsPassword() {
		TlsOptions options = new TlsOptions(null, null, null, null, new Password("key"), true, Path.of("trust.p12"),
				new Password("trust"), Path.of("own.p12"), new Password("own"));
		assertThat(options.hasFiles()).isTrue();
		assertThat(options.toBuilder().build())
			.extracting(TlsOptions::keyPassword, TlsOptions::trustStore, TlsOptions::trustStorePassword,
					TlsOptions::keyStore, TlsOptions::keyStorePassword)
			.containsExactly(new Password("key"), Path.of("trust.p12"), new Password("trust"), Path.of("own.p12"),
					new Password("own"));
		assertThatIllegalArgumentException().isThrownBy(options.toBuilder().enabled(false)::build)
			.withMessageContaining("ssl=false");
	}

	@Test
	void certificatesAreReadFromTheirFiles(@TempDir Path directory) throws Exception {
		TestCertificates files = new TestCertificates(directory).authority("ca");
		assertThat(TlsOptions.builder().rootCert(files.cert("ca")).build().certificates())
			.containsExactly((X509Certificate) files.keys().getCertificate("ca"));
	}

	@Test
	void supplierOfAContextSwitchesTlsOn() throws Exception {
		SSLContext context = SSLContext.getDefault();
		Supplier<SSLContext> supplier = () -> context;
		assertThat(this.defaults.toBuilder().sslContext(supplier).build().tls()).isEqualTo(TlsOptions.of(supplier));
		assertThat(TlsOptions.builder().sslContext(supplier).build()).isEqualTo(TlsOptions.of(supplier));
	}

	@Test
	void connectionDetailsOnlyNeedOptions() {
		DqliteConnectionDetails details = () -> this.defaults;
		assertThat(details.getDriverClassName()).isEqualTo("io.github.dqlite4j.jdbc.DqliteDriver");
		assertThat(details.getUsername()).isNull();
		assertThat(details.getPassword()).isNull();
		assertThat(details.getXaDataSourceClassName()).isNull();
	}

	@Test
	void eachMergeOptionKeepsTheOthers() {
		Author author = new Author("Ada", "");
		MergeOptions options = MergeOptions.DEFAULT.asForced()
			.withoutCommit()
			.asDryRun()
			.asSquash()
			.withResolver(ConflictResolver.OURS)
			.withAuthor(author)
			.withMessage("why");
		assertThat(options).extracting(MergeOptions::author, MergeOptions::message, MergeOptions::resolver)
			.containsExactly(author, "why", ConflictResolver.OURS);
		assertThat(options).extracting(MergeOptions::forced, MergeOptions::dryRun, MergeOptions::squash)
			.containsOnly(true);
		assertThat(options).extracting(MergeOptions::commits, MergeOptions::fastForward, MergeOptions::fastForwardOnly)
			.containsOnly(false);
	}

	@Test
	void mergeOptionsOfEachReleaseCommitWithoutForce() {
		MergeOptions expected = new MergeOptions(null, null, true, false, false, null, false, true, false);
		assertThat(new MergeOptions(null, null, true, false, false, null)).isEqualTo(expected);
		assertThat(new MergeOptions(null, null, true, false, false, null, false, true)).isEqualTo(expected);
	}

}
