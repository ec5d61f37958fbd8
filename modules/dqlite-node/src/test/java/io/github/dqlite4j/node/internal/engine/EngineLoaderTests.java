package io.github.dqlite4j.node.internal.engine;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class EngineLoaderTests {

	private static final EnginePlatform PLATFORM = EnginePlatform.current();

	@TempDir
	private Path directory;

	private final Properties properties = new Properties();

	@Test
	void refusesAnotherOperatingSystem() {
		EngineLoader loader = loader(new EnginePlatform("Mac OS X", "aarch64", false), emptyClassPath());
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> loader.load(null)).satisfies((ex) -> {
			assertThat(ex.reason()).isEqualTo(Reason.UNSUPPORTED_PLATFORM);
			assertThat(ex).hasMessageContaining("Mac OS X (aarch64)").hasMessageContaining("Linux container");
		});
	}

	@Test
	void reportsThatTheClassPathHasNoEngine() {
		EngineLoader loader = loader(new EnginePlatform("Linux", "riscv64", false), emptyClassPath());
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> loader.load(null)).satisfies((ex) -> {
			assertThat(ex.reason()).isEqualTo(Reason.ENGINE_NOT_AVAILABLE);
			assertThat(ex.problem()).contains("the class path has no engine for linux-riscv64");
			assertThat(ex.remedy()).contains("dqlite-native", "dqlite.library.path");
		});
	}

	@ParameterizedTest
	@CsvSource({ "/lib/ld-musl-x86_64.so.1, linux-x86-64-musl",
			"/usr/lib/x86_64-linux-musl/libc.so (deleted), linux-x86-64-musl", "/usr/lib64/libc-2.28.so, linux-x86-64",
			"/opt/ld-musl-tools/libc.so.6, linux-x86-64" })
	void choosesByTheCLibraryOfTheProcess(String mapped, String folder) throws IOException {
		Path maps = Files.writeString(this.directory.resolve("maps"),
				"7f00-7f10 r-xp 0 fe:00 12 " + mapped + "\n7f10-7f20 rw-p 0 00:00 0 [stack]\n");
		assertThat(new EnginePlatform("Linux", "amd64", EnginePlatform.hasMusl(maps)).resourceFolder())
			.isEqualTo(folder);
	}

	@Test
	void doesNotAdviseAddingADependencyThatIsThere() {
		EngineLoader loader = loader(new EnginePlatform("Linux", "riscv64", true), getClass().getClassLoader());
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> loader.load(null))
			.withMessageContainingAll("no engine for linux-riscv64-musl", "is for other platforms");
	}

	@Test
	void reportsWhyTheEngineWasNotBuilt() throws Exception {
		Path folder = Files.createDirectories(this.directory.resolve("io/github/dqlite4j/native"));
		Files.writeString(folder.resolve("missing.txt"), "This machine lacks make.\n");
		EngineLoader loader = loader(PLATFORM, classPath(this.directory));
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> loader.load(null)).satisfies((ex) -> {
			assertThat(ex.problem()).contains("built without the engine (This machine lacks make.)");
			assertThat(ex.remedy()).startsWith("Build dqlite-native again");
		});
	}

	@Test
	void bundledEngineHasAllEdits() throws Exception {
		List<String> series = Files.readAllLines(Path.of("..", "dqlite-native", "src", "build", "edits", "series"))
			.stream()
			.filter((line) -> !line.isBlank() && !line.startsWith("#"))
			.map((line) -> line.split(" ")[0])
			.toList();
		assertThat(series).contains("unwritten-entries");
		assertThat(loader(PLATFORM, getClass().getClassLoader()).load(null).version())
			.endsWith(" edits: " + String.join(",", series) + ")");
	}

	@Test
	void reportsTheRequirementsOfTheBundledEngine() throws Exception {
		Path folder = this.directory.resolve("io/github/dqlite4j/native/" + PLATFORM.resourceFolder());
		Files.createDirectories(folder);
		Files.writeString(folder.resolve("libdqlite.so.0"), "not a library");
		EngineLoader loader = loader(PLATFORM, classPath(this.directory));
		List<Path> before = extracted();
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> loader.load(null)).satisfies((ex) -> {
			assertThat(ex.reason()).isEqualTo(Reason.ENGINE_NOT_AVAILABLE);
			assertThat(ex.problem()).contains("can't be loaded with glibc 2.", "file too short");
			assertThat(ex).hasCauseInstanceOf(LinkageError.class);
		});
		Awaiting.until("the extracted files are removed", () -> before.containsAll(extracted()));
	}

	@Test
	void reportsAMissingFile() {
		Path file = this.directory.resolve("libdqlite.so.0");
		EngineLoader loader = loader(PLATFORM, emptyClassPath());
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> loader.load(file)).satisfies((ex) -> {
			assertThat(ex.reason()).isEqualTo(Reason.ENGINE_NOT_AVAILABLE);
			assertThat(ex.problem()).isEqualTo("The engine library " + file + " does not exist.");
		});
	}

	@Test
	void reportsAnInvalidLibrary() throws Exception {
		Path file = Files.writeString(this.directory.resolve("libdqlite.so.0"), "not a library");
		this.properties.setProperty(EngineLoader.PATH_PROPERTY, file.toString());
		EngineLoader loader = loader(PLATFORM, emptyClassPath());
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> loader.load(null)).satisfies((ex) -> {
			assertThat(ex.reason()).isEqualTo(Reason.ENGINE_NOT_AVAILABLE);
			assertThat(ex.problem()).startsWith("The engine library " + file + " cannot be used");
		});
	}

	@Test
	void loadsTheBundledEngineOnce() throws Exception {
		EngineLoader loader = loader(PLATFORM, getClass().getClassLoader());
		List<Path> before = extracted();
		Engine engine = loader.load(null);
		assertThat(engine.version()).matches("1\\.\\d+\\.\\d+ \\(SQLite 3\\.[0-9.]+, libuv .+, LZ4 .+, edits: .+\\)");
		assertThat(engine).hasToString("libdqlite " + engine.version() + ", bundled");
		assertThat(loader.load(null)).isSameAs(engine);
		Awaiting.until("the extracted files are removed", () -> before.containsAll(extracted()));
	}

	@Test
	void jarContainsVersionsAndLicences() throws Exception {
		ClassLoader classLoader = getClass().getClassLoader();
		String version = loader(PLATFORM, classLoader).load(null).version();
		assertThat(text(classLoader, "versions.txt")).isEqualTo("dqlite " + version + "\n");
		for (String part : List.of("dqlite", "sqlite3", "libuv1", "lz4")) {
			assertThat(text(classLoader, part + ".copyright")).containsIgnoringCase("license");
		}
	}

	private static String text(ClassLoader classLoader, String name) throws IOException {
		try (InputStream resource = classLoader.getResourceAsStream("io/github/dqlite4j/native/" + name)) {
			return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	private EngineLoader loader(EnginePlatform platform, ClassLoader classLoader) {
		return new EngineLoader(platform, classLoader, this.properties);
	}

	private static ClassLoader emptyClassPath() {
		return new URLClassLoader(new URL[0], null);
	}

	private static ClassLoader classPath(Path root) throws IOException {
		return new URLClassLoader(new URL[] { root.toUri().toURL() }, null);
	}

	private static List<Path> extracted() throws IOException {
		try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
			return files.filter((file) -> file.getFileName().toString().startsWith("dqlite-libraries-"))
				.sorted()
				.toList();
		}
	}

}
