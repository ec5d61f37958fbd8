package io.github.dqlite4j.spring.boot.autoconfigure.container;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.testcontainers.containers.Container;

/**
 * {@link ContainerConnectionDetailsFactory} to create {@link DqliteConnectionDetails}
 * from a {@link ServiceConnection @ServiceConnection}-annotated container using the
 * {@code dqlite4j/dqlite} image.
 */
final class DqliteContainerConnectionDetailsFactory
		extends ContainerConnectionDetailsFactory<Container<?>, DqliteConnectionDetails> {

	DqliteContainerConnectionDetailsFactory() {
		super(ContainerNode.IMAGE);
	}

	@Override
	protected DqliteConnectionDetails getContainerConnectionDetails(ContainerConnectionSource<Container<?>> source) {
		return new DqliteContainerConnectionDetails(source);
	}

	private static final class DqliteContainerConnectionDetails extends ContainerConnectionDetails<Container<?>>
			implements DqliteConnectionDetails {

		DqliteContainerConnectionDetails(ContainerConnectionSource<Container<?>> source) {
			super(source);
		}

		@Override
		public ConnectionOptions getConnectionOptions() {
			return ContainerNode.connectionOptions(getContainer().getHost(),
					getContainer().getMappedPort(ContainerNode.PORT), getContainer().getEnvMap());
		}

	}

}
