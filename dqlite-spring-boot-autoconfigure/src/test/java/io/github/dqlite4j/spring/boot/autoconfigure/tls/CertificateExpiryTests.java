package io.github.dqlite4j.spring.boot.autoconfigure.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.testing.TestCertificates;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the warnings before a certificate expires.
 */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class CertificateExpiryTests {

	@RegisterExtension
	private final TlsApplications applications = new TlsApplications();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "expiring, 28, true", "dns:localhost, 364, false" })
	void warnsInTheLastThirtyDays(String option, long days, boolean warns, CapturedOutput output) throws Exception {
		TestCertificates files = new TestCertificates(this.directory).authority("root")
			.issue("node", "root", "ip:127.0.0.1", option);
		String bundle = "spring.ssl.bundle.pem.own.";
		ApplicationContext member = this.applications.start(
				List.of(bundle + "keystore.certificate=" + files.cert("node"),
						bundle + "keystore.private-key=" + files.key("node"),
						bundle + "truststore.certificate=" + files.cert("root")),
				"node.data-dir=" + this.directory.resolve("data"), "node.ssl.bundle=own");
		assertThat(output.getAll().contains("The certificate of CN=node is valid only until")).isEqualTo(warns);
		assertThat(member.getBean("dqliteHealthContributor", HealthIndicator.class)
			.health()
			.getDetails()
			.containsKey("certificate")).isEqualTo(warns);
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		member.getBean("dqliteClusterMetrics", MeterBinder.class).bindTo(registry);
		assertThat(Duration.ofSeconds((long) registry.get("dqlite.certificate.expiry").gauge().value()).toDays())
			.isEqualTo(days);
	}

}
