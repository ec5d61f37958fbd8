package io.github.dqlite4j.compatibility.sql;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.IntStream;

import org.slf4j.Logger;

/**
 * Writes the record of a release: the captured statements that its driver accepts without
 * {@code strict}, and those that it accepts with it.
 */
final class AcceptanceMain {

	/** Slower statements are left out, so that the replay stays cheap. */
	private static final int TIMEOUT_SECONDS = 10;

	private AcceptanceMain() {
	}

	/**
	 * Write the record.
	 * @param args the class path of the release, the record, the file of
	 * {@link CaptureMain}, and the existing records, whose statements are left out
	 */
	public static void main(String[] args) throws Exception {
		TimeZone.setDefault(Replay.ZONE);
		Driver driver = load(args[0]);
		boolean hasStrict = Arrays.stream(driver.getPropertyInfo("jdbc:dqlite://localhost/db", new Properties()))
			.anyMatch((property) -> property.name.equals("strict"));
		List<Script> scripts = new ArrayList<>();
		Repetitions repetitions = new Repetitions();
		for (int i = 3; i < args.length; i++) {
			Script.read(Path.of(args[i])).forEach(repetitions::removeFrom);
		}
		for (Script script : Script.read(Path.of(args[2]))) {
			scripts.add(repetitions.removeFrom(script));
			if (hasStrict) {
				String options = "strict=true" + (script.options().isEmpty() ? "" : "&" + script.options());
				scripts.add(repetitions.removeFrom(new Script(script.test(), options, script.steps())));
			}
		}
		Replay replay = new Replay(driver, TIMEOUT_SECONDS);
		List<Script> accepted = Replay.sideBySide(scripts, (script) -> acceptedPart(replay, script))
			.stream()
			.filter((script) -> !script.steps().isEmpty())
			.toList();
		Script.write(accepted, Path.of(args[1]));
		System.out.printf("Recorded %d scripts with %d steps%n", accepted.size(),
				accepted.stream().mapToInt((script) -> script.steps().size()).sum());
	}

	private static Driver load(String classPath) throws IOException, ReflectiveOperationException {
		List<URL> urls = new ArrayList<>(List.of(Logger.class.getProtectionDomain().getCodeSource().getLocation()));
		for (String entry : classPath.split(":")) {
			urls.add(Path.of(entry).toUri().toURL());
		}
		ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
		Thread.currentThread().setContextClassLoader(loader);
		return (Driver) loader.loadClass("io.github.dqlite4j.jdbc.DqliteDriver").getConstructor().newInstance();
	}

	/**
	 * Remove the failed steps until the rest runs. A failed step may have done a part of
	 * what a later one needs, so one round is not always enough.
	 */
	private static Script acceptedPart(Replay replay, Script script) {
		Set<Integer> failed = script.steps().isEmpty() ? Set.of() : replay.run(script).keySet();
		return failed.isEmpty() ? script
				: acceptedPart(replay,
						new Script(script.test(), script.options(),
								IntStream.range(0, script.steps().size())
									.filter((i) -> !failed.contains(i))
									.mapToObj(script.steps()::get)
									.toList()));
	}

}
