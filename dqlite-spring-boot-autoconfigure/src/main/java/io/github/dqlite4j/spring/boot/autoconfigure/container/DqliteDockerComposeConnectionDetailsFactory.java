package io.github.dqlite4j.spring.boot.autoconfigure.container;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionDetailsFactory;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;

/**
 * {@link DockerComposeConnectionDetailsFactory} to create {@link DqliteConnectionDetails}
 * for a {@code dqlite4j/dqlite} service.
 */
final class DqliteDockerComposeConnectionDetailsFactory
		extends DockerComposeConnectionDetailsFactory<DqliteConnectionDetails> {

	DqliteDockerComposeConnectionDetailsFactory() {
		super(ContainerNode.IMAGE);
	}

	@Override
	protected DqliteConnectionDetails getDockerComposeConnectionDetails(DockerComposeConnectionSource source) {
		return new DqliteDockerComposeConnectionDetails(source.getRunningService());
	}

	static final class DqliteDockerComposeConnectionDetails extends DockerComposeConnectionDetails
			implements DqliteConnectionDetails {

		private final ConnectionOptions connectionOptions;

		@SuppressWarnings("removal") // Boot 4.0 and 4.1 lack getTcp
		DqliteDockerComposeConnectionDetails(RunningService service) {
			super(service);
			this.connectionOptions = ContainerNode.connectionOptions(service.host(),
					service.ports().get(ContainerNode.PORT), service.env());
		}

		@Override
		public ConnectionOptions getConnectionOptions() {
			return this.connectionOptions;
		}

	}

}
