package io.github.dqlite4j.client.internal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code src/build/BuildCommit.java}, on a repository of their own.
 */
@Tag("slow")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class BuildCommitTests {

	private static final String ARCHIVED = "modules/dqlite-jdbc/src/build/archived-commit.txt";

	@TempDir
	private Path directory;

	private Path clone;

	private Path result;

	private String commit;

	@BeforeEach
	void createRepository() throws Exception {
		this.clone = this.directory.resolve("clone");
		this.result = this.directory.resolve("classes/commit.txt");
		Files.createDirectories(this.clone.resolve(ARCHIVED).getParent());
		Files.writeString(this.clone.resolve(ARCHIVED), "$Format:%H$\n");
		Files.copy(Path.of("../../.gitattributes"), this.clone.resolve(".gitattributes"));
		run("git", "init", "--quiet");
		run("git", "add", ".");
		this.commit = commit();
	}

	@Test
	void namesTheCommitOfACloneAndWritesOnlyAChange() throws Exception {
		assertThat(build(this.clone)).isEqualTo(this.commit);
		FileTime longAgo = FileTime.fromMillis(0);
		Files.setLastModifiedTime(this.result, longAgo);
		build(this.clone);
		assertThat(Files.getLastModifiedTime(this.result)).isEqualTo(longAgo);
		Files.writeString(this.clone.resolve(ARCHIVED), "changed");
		assertThat(build(this.clone)).isEqualTo(this.commit + "-dirty");
	}

	@Test
	void namesTheCommitOfAWorktree() throws Exception {
		run("git", "worktree", "add", "--quiet", "../worktree");
		commit();
		assertThat(build(this.directory.resolve("worktree"))).isEqualTo(this.commit);
	}

	@Test
	void namesTheCommitOfAnArchiveInsideAnotherCheckout() throws Exception {
		run("git", "archive", "--prefix=unpacked/", "--output=sources.tar", "HEAD");
		run("tar", "-xf", "sources.tar");
		commit();
		assertThat(build(this.clone.resolve("unpacked"))).isEqualTo(this.commit);
	}

	@Test
	void commitOfCopiedFilesIsUnknown() throws Exception {
		Files.move(this.clone.resolve(".git"), this.directory.resolve("history"));
		assertThat(build(this.clone)).isEqualTo("unknown");
	}

	@Test
	void commitIsUnknownIfGitFails() throws Exception {
		Files.move(this.clone.resolve(".git"), this.directory.resolve("history"));
		Files.writeString(this.clone.resolve(".git"), "gitdir: missing\n");
		assertThat(build(this.clone)).isEqualTo("unknown");
	}

	private String commit() throws Exception {
		run("git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "--quiet", "--allow-empty",
				"--message=Test");
		return run("git", "rev-parse", "HEAD").substring(0, 8);
	}

	private String build(Path project) throws Exception {
		List<String> command = JavaProcess.command(Path.of("src/build/BuildCommit.java").toAbsolutePath().toString(),
				project.toString(), this.result.toString());
		run(command.toArray(String[]::new));
		return Files.readString(this.result);
	}

	private String run(String... command) throws Exception {
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.clone.toFile()).redirectErrorStream(true);
		// in a hook of Git, these name the repository of the developer
		builder.environment().keySet().removeIf((name) -> name.startsWith("GIT_"));
		builder.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
		Process process = builder.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
		return output;
	}

}
