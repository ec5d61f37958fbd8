package io.github.dqlite4j.node;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the packages of the node and their dependencies.
 */
class ArchitectureTests {

	private static final String BASE = "io.github.dqlite4j.";

	private static final String NODE = BASE + "node";

	/**
	 * All packages, from the lowest to the highest, each with those that it may use. A
	 * name that does not begin with {@code node} is in {@code node.internal}.
	 */
	private static final List<Layer> LAYERS = List.of(layer("node.failure", ""), layer("node.archive.internal", ""),
			layer("node.archive", "node.archive.internal"), layer("store", "node.archive"),
			layer("libraries", "node.failure"), layer("engine", "node.failure libraries"),
			layer("disk", "node.failure engine"), layer("directory", "node.failure disk"), layer("raft", "disk"),
			layer("spool", "disk raft"), layer("databases", "raft spool"), layer("tls", "engine"),
			layer("transport", "node.failure engine disk tls"), layer("memory", "raft transport"),
			layer("membership", "node.failure directory raft transport"), layer("readiness", "transport membership"),
			layer("statistics", "transport"), layer("indexes", "engine disk raft transport"),
			layer("archive", "node.archive.internal node.archive disk directory raft spool databases transport"),
			layer("restore", "node.failure node.archive disk directory raft archive"),
			layer("salvage", "raft databases transport"),
			layer("repair", "node.failure engine disk directory raft transport membership"),
			layer("address", "node.failure engine directory raft transport repair"),
			layer("node",
					"node.failure node.archive store libraries engine disk directory raft databases "
							+ "transport memory membership readiness statistics indexes archive restore "
							+ "salvage repair address"),
			layer("supervisor", "node.failure node.archive store libraries memory address node"),
			layer("node.supervisor", "supervisor"));

	private static final JavaClasses production = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages(NODE);

	@Test
	void eachPackageIsALayer() {
		assertThat(production.stream().map(JavaClass::getPackageName).distinct())
			.containsExactlyInAnyOrderElementsOf(LAYERS.stream().map(Layer::name).toList());
	}

	@Test
	void layersHaveNoCycles() {
		List<String> lower = new ArrayList<>();
		for (Layer layer : LAYERS) {
			assertThat(layer.uses()).as("what %s may use", layer).isSubsetOf(lower);
			lower.add(layer.name());
		}
	}

	@ParameterizedTest
	@FieldSource("LAYERS")
	void layerOnlyUsesWhatItMay(Layer layer) {
		assertThat(production.stream()
			.filter((type) -> type.getPackageName().equals(layer.name()))
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.filter((use) -> !layer.mayUse(use.getTargetClass().getPackageName()))
			.map(Dependency::getDescription)).isEmpty();
	}

	/**
	 * These are the types of {@code docs/api.md}, and the tool's entry for a recovery.
	 * That starts an engine with {@link NodeOptions}, and so can't be below them.
	 */
	@Test
	void allOtherPublicTypesAreInternal() {
		assertThat(production.stream()
			.filter((type) -> type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
			.map((type) -> type.getName().substring(NODE.length() + 1))
			.filter((name) -> !name.contains("internal."))).containsExactlyInAnyOrder("DqliteNode", "DqliteNodeMain",
					"NodeBuilder", "NodeKey", "NodeOptions", "RunningNode", "archive.ArchiveStatus",
					"archive.ArchiveStore", "archive.ArchiveStoreProvider", "failure.NodeStartException",
					"ClusterRecovery");
	}

	private static Layer layer(String name, String uses) {
		return new Layer(packageOf(name),
				Stream.of(uses.split(" "))
					.filter((each) -> !each.isEmpty())
					.map(ArchitectureTests::packageOf)
					.toList());
	}

	private static String packageOf(String name) {
		return name.startsWith("node") ? BASE + name : NODE + ".internal." + name;
	}

	private record Layer(String name, List<String> uses) {

		boolean mayUse(String other) {
			return !other.startsWith(NODE) || other.equals(this.name) || this.uses.contains(other);
		}

		@Override
		public String toString() {
			return this.name.substring(BASE.length());
		}

	}

}
