package io.github.dqlite4j.natives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A directory with a copy of the scripts, and a tiny source in place of dqlite. Its curl
 * reads from the directory {@code web}, so that nothing uses the network, and its
 * compiler does nothing.
 */
final class Machine {

	static final List<String> MUSL_COMPILERS = List.of("musl-gcc", "aarch64-linux-musl-gcc", "x86_64-linux-musl-gcc");

	private static final String SETUP = """
			cp -R "$SCRIPTS" build
			mkdir main
			cp -R "$SCRIPTS/../main/c" main
			rm build/edits/*
			echo first >build/edits/series
			echo "change 'src/a.c', qr/one/, 'edited';" >build/edits/first.pl
			mkdir -p bin web mirror/pool/main/d/dqlite local made/dqlite-1/src
			cd made
			printf 'one\\ntwo\\n' >dqlite-1/src/a.c
			echo 'Use it freely.' >dqlite-1/LICENSE
			printf '/* By others,\\n * also free. */\\nint code;\\n' >dqlite-1/src/other.h
			tar czf dqlite_1.orig.tar.gz dqlite-1
			cp -R dqlite-1 repacked
			tar czf v1.tar.gz repacked
			sum() { sha256sum | cut -d ' ' -f 1; }
			cat >../build/sources.properties <<END
			dqlite.version=1
			dqlite.source=dqlite_1.orig.tar.gz $(sum <dqlite_1.orig.tar.gz) kept-source
			dqlite.maker=maker:/v1.tar.gz $(cd repacked && sha256sum ./LICENSE ./src/a.c ./src/other.h | sum)
			dqlite.release=forky
			dqlite.licences=LICENSE src/other.h
			END
			""";

	private final Path directory;

	private final Map<String, String> environment = new HashMap<>();

	Machine(Path directory) throws Exception {
		this.directory = directory;
		this.environment.put("SCRIPTS", Path.of("src", "build").toAbsolutePath().toString());
		this.environment.put("CC", "true");
		this.environment.put("DQLITE_ENGINE_ARCHITECTURES", "");
		this.environment.put("DQLITE_DEBIAN_MIRROR", "file:" + directory.resolve("mirror"));
		this.environment.put("DQLITE_ENGINE_SOURCES", directory.resolve("local").toString());
		prepare(SETUP);
		this.environment.put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
		install("curl", """
				for url; do [ "$before" != --output ] || file=$url; before=$url; done
				web="%s" host=$(echo "$url" | cut -d / -f 3)
				[ ! -d "$web/$host" ] || web="$web/$host"
				case $url in file:*) cp "${url#file:}" "$file" ;; *) cp "$web/${url##*/}" "$file" ;; esac
				""".formatted(directory.resolve("web")));
		if (Files.exists(Path.of("/usr/lib/apt/apt-helper"))) {
			install("apt-get", "exit 100");
		}
		for (String tool : List.of("make", "readelf", "xz", "aarch64-linux-gnu-gcc", "x86_64-linux-gnu-gcc")) {
			install(tool, "exit 1");
		}
		for (String compiler : MUSL_COMPILERS) {
			install(compiler, "exit 1");
		}
	}

	void install(String command, String script) throws IOException {
		Path file = Files.writeString(this.directory.resolve("bin").resolve(command), "#!/bin/sh\n" + script + "\n");
		assertThat(file.toFile().setExecutable(true)).isTrue();
	}

	void prepare(String commands) throws Exception {
		Result result = run(commands);
		assertThat(result.status()).as(result.output()).isZero();
	}

	Result run(String commands) throws Exception {
		Path log = this.directory.resolve("log");
		ProcessBuilder builder = new ProcessBuilder("sh", "-ec", commands).directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile());
		builder.environment().putAll(this.environment);
		Process process = builder.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s has ended", commands).isTrue();
			return new Result(process.exitValue(), Files.readString(log));
		}
		finally {
			process.destroyForcibly();
		}
	}

	Path file(String name) {
		return this.directory.resolve(name);
	}

	record Result(int status, String output) {
	}

}
