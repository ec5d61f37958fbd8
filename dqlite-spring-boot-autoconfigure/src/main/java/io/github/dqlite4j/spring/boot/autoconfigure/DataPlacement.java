package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.address.AdvertisedAddress;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.VolatileStorage;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.system.ApplicationHome;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Keeps a deployed application from creating its database where the next start won't find
 * it. A first try and tests may put it anywhere. The node itself checks its file system
 * if it listens beyond loopback.
 */
final class DataPlacement {

	private final Environment environment;

	private final ListableBeanFactory beans;

	DataPlacement(Environment environment, ListableBeanFactory beans) {
		this.environment = environment;
		this.beans = beans;
	}

	/**
	 * Check the data directory. Changes nothing.
	 * @param node the properties of the node
	 * @param directory the directory that they lead to
	 * @return a warning if it has data that will vanish, or else {@code null}
	 * @throws NodeStartException if it has no data yet, and would lose it
	 * @throws DqliteConfigurationException if the node needs a directory of its own
	 */
	@Nullable String check(DqliteNodeProperties node, Path directory) throws NodeStartException {
		if (node.isDisposable()) {
			return null;
		}
		if (!node.hasDataDir()) {
			refuseWorkingDirectory(node, directory);
		}
		CloudPlatform platform = CloudPlatform.getActive(this.environment);
		return (platform != null && platform != CloudPlatform.NONE && isPackaged())
				? VolatileStorage.check(directory, "this is a packaged application on " + platform) : null;
	}

	private void refuseWorkingDirectory(DqliteNodeProperties node, Path directory) throws NodeStartException {
		try {
			if (!DataDirectory.isUnused(directory)) {
				return;
			}
		}
		catch (IOException ex) {
			throw DataDirectory.notWritable(directory, ex);
		}
		String deployment = describeDeployment(node);
		if (deployment != null) {
			throw new DqliteConfigurationException(
					deployment + ", but " + DatabaseSelection.NODE + ".data-dir is not set. No database was created in "
							+ directory + ", because a start in another working directory would not find it.",
					"Set " + DatabaseSelection.NODE + ".data-dir to a directory on a persistent disk, such as"
							+ " /var/lib/app/dqlite, or to the one that has the data. If a file has that setting, activate its profile. If the data may be lost, set "
							+ DatabaseSelection.NODE + ".disposable=true.");
		}
	}

	private @Nullable String describeDeployment(DqliteNodeProperties node) throws NodeStartException {
		if (node.getJoin().stream().anyMatch(StringUtils::hasText)) {
			return DatabaseSelection.NODE_JOIN + " is " + String.join(",", node.getJoin());
		}
		// the variable stays if the profile with all other settings is forgotten
		if (this.environment.containsProperty(SecretSetting.VARIABLE) && isPackaged()) {
			return "This packaged application has " + SecretSetting.VARIABLE;
		}
		AdvertisedAddress address = AdvertisedAddress.configured(text(node.getAddress()), text(node.getBind()));
		return (address != null && address.listensBeyondLoopback()) ? "The dqlite node listens on " + address.bind()
				: null;
	}

	private static @Nullable String text(@Nullable String value) {
		return StringUtils.hasText(value) ? value.strip() : null;
	}

	private boolean isPackaged() {
		// a search by annotation would create factory beans, which may need the database
		return Stream.of(this.beans.getBeanNamesForType(Object.class, true, false))
			.map((name) -> this.beans.getType(name, false))
			.anyMatch((type) -> type != null && AnnotatedElementUtils.hasAnnotation(type, SpringBootConfiguration.class)
					&& isPackaged(new ApplicationHome(ClassUtils.getUserClass(type)).getSource()));
	}

	/**
	 * Return whether classes come from a jar, from one that was unzipped, as by
	 * buildpacks, or from an image that Jib has built. An IDE and the plugins of Maven
	 * and Gradle run them from the build's directory.
	 * @param source their place, which Boot does not tell within a test of JUnit
	 */
	private static boolean isPackaged(@Nullable File source) {
		return source != null && (source.isFile() || Stream.of("BOOT-INF/classes", "WEB-INF/classes", "/app/classes")
			.anyMatch(source.toPath()::endsWith));
	}

}
