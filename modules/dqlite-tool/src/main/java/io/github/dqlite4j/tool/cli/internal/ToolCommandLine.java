package io.github.dqlite4j.tool.cli.internal;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.StreamTokenizer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.tool.cli.FailureReporter;
import picocli.CommandLine;

/**
 * A command line whose arguments lose no characters. Java decodes them by the locale, and
 * replaces what does not fit. Picocli would do the same with {@code @FILE}, and has no
 * setting for its encoding, so such a file is read here, in UTF-8 and picocli's syntax.
 */
public final class ToolCommandLine extends CommandLine {

	private static final char UNDECODED = '\uFFFD';

	/**
	 * Create a command line.
	 * @param command the top command
	 */
	public ToolCommandLine(Object command) {
		super(command);
	}

	@Override
	public ParseResult parseArgs(String... args) {
		List<String> expanded = new ArrayList<>();
		for (String argument : args) {
			if (argument.indexOf(UNDECODED) >= 0) {
				throw new ParameterException(this, "An argument has characters that can't be read in this locale."
						+ " Set LC_ALL=C.UTF-8 and write UTF-8, or put the arguments into a file in UTF-8, and pass @FILE.");
			}
			expand(argument, expanded, new HashSet<>());
		}
		// this also reaches the commands that were added
		setExpandAtFiles(false);
		return super.parseArgs(expanded.toArray(String[]::new));
	}

	private void expand(String argument, List<String> expanded, Set<String> seen) {
		if (argument.startsWith("@@")) {
			expanded.add(argument.substring(1));
		}
		else if (!argument.matches("@.+") || !new File(argument.substring(1)).canRead()) {
			expanded.add(argument);
		}
		else if (seen.add(argument)) {
			read(Path.of(argument.substring(1))).forEach((word) -> expand(word, expanded, seen));
		}
	}

	/**
	 * Return the words of a file. Quotes keep blanks, and {@code #} begins a comment.
	 */
	private List<String> read(Path file) {
		try (Reader text = ScriptFile.open(file, null)) {
			StreamTokenizer words = new StreamTokenizer(text);
			words.resetSyntax();
			words.whitespaceChars(0, ' ');
			words.wordChars('!', 0xff);
			words.commentChar('#');
			"'\"".chars().forEach(words::quoteChar);
			List<String> arguments = new ArrayList<>();
			while (words.nextToken() != StreamTokenizer.TT_EOF) {
				arguments.add(words.sval);
			}
			return arguments;
		}
		catch (ScriptFile.NotTextException ex) {
			throw new ParameterException(this, "The arguments in " + file + " are not in UTF-8: save the file as UTF-8",
					ex);
		}
		catch (IOException ex) {
			throw new ParameterException(this,
					"The arguments in " + file + " can't be read: " + FailureReporter.describe(ex), ex);
		}
	}

}
