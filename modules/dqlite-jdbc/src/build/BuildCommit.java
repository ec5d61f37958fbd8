import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the commit of the sources into a file. The arguments are the top directory of
 * the project and that file.
 */
public final class BuildCommit {

	/**
	 * {@code git archive} writes the commit into this file ({@code .gitattributes}).
	 */
	private static final String ARCHIVED = "modules/dqlite-jdbc/src/build/archived-commit.txt";

	/**
	 * Git's own abbreviation depends on the clone, and builds must be reproducible.
	 */
	private static final int DIGITS = 8;

	private BuildCommit() {
	}

	public static void main(String[] args) throws IOException, InterruptedException {
		String commit = commitOf(Path.of(args[0]));
		Path file = Path.of(args[1]);
		// after a change of the file, all modules that use the driver are compiled again
		if (!Files.exists(file) || !Files.readString(file).equals(commit)) {
			Files.createDirectories(file.getParent());
			Files.writeString(file, commit);
		}
	}

	private static String commitOf(Path project) throws InterruptedException {
		try {
			// Git would also answer for a repository in which an archive was unpacked
			if (!Files.exists(project.resolve(".git"))) {
				return abbreviate(Files.readString(project.resolve(ARCHIVED)).strip());
			}
			String commit = abbreviate(git(project, "rev-parse", "HEAD"));
			return git(project, "status", "--porcelain", "--untracked-files=no").isEmpty() ? commit : commit + "-dirty";
		}
		catch (IOException ex) {
			System.err.println("The commit of this build is unknown: " + ex.getMessage());
			return "unknown";
		}
	}

	private static String abbreviate(String hash) throws IOException {
		if (!hash.matches("[0-9a-f]{40,}")) {
			throw new IOException("the sources are neither a checkout of Git nor from 'git archive'");
		}
		return hash.substring(0, DIGITS);
	}

	private static String git(Path project, String... arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of("git", "--no-optional-locks"));
		command.addAll(List.of(arguments));
		Process git = new ProcessBuilder(command).directory(project.toFile()).redirectError(Redirect.INHERIT).start();
		String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		if (git.waitFor() != 0) {
			throw new IOException("'" + String.join(" ", command) + "' failed in " + project);
		}
		return output.strip();
	}

}
