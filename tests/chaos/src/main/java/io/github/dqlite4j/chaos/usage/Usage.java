package io.github.dqlite4j.chaos.usage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a process uses at one moment.
 *
 * @param second the time since the start of the round
 * @param pid the ID of the process
 * @param peakMegabytes the peak of its resident memory so far
 * @param megabytes its resident memory
 * @param threads the number of its threads
 * @param descriptors the number of its file descriptors
 */
record Usage(long second, long pid, long peakMegabytes, long megabytes, long threads, long descriptors) {

	private static final Pattern STATUS = Pattern
		.compile("(?s)VmHWM:\\s*(\\d+).*VmRSS:\\s*(\\d+).*\nThreads:\\s*(\\d+)");

	/**
	 * Sample a process, unless it has ended.
	 */
	static Optional<Usage> of(long pid, long second) {
		try {
			String[] descriptors = new File("/proc/" + pid + "/fd").list();
			Matcher status = STATUS.matcher(Files.readString(Path.of("/proc/" + pid + "/status")));
			if (descriptors == null || !status.find()) {
				return Optional.empty();
			}
			return Optional.of(new Usage(second, pid, Long.parseLong(status.group(1)) / 1024,
					Long.parseLong(status.group(2)) / 1024, Long.parseLong(status.group(3)), descriptors.length));
		}
		catch (IOException ex) {
			return Optional.empty();
		}
	}

	@Override
	public String toString() {
		return this.megabytes + " MB, " + this.threads + " threads, " + this.descriptors + " descriptors";
	}

}
