package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Lets the calls of a process fail that read or change files below a directory, by the
 * library {@code failing-disk.c}. They fail with an error, or {@linkplain Corruption
 * silently}. A deleted file that is still open keeps its name. The process must be
 * started with {@link #wrapper()}.
 * <p>
 * To test all calls, {@linkplain #trace trace} some work, and then let each of the
 * {@link #sites()} fail. So a new kind of file is tested without being named.
 */
public final class FailingDisk {

	private static final int RULES = 4;

	private static final int RULE_SIZE = 256;

	private static final int PATTERN = 20;

	private static final int RANGES = 64;

	private static final int RANGE_SIZE = 32;

	private static final int FIRST_RANGE = RULES * RULE_SIZE;

	private static final int IS_TRACING = FIRST_RANGE + RANGES * RANGE_SIZE;

	private final Path library;

	private final Path root;

	private final Path controlFile;

	private final Path log;

	private final ByteBuffer control;

	private final List<Fault> faults = new ArrayList<>();

	/**
	 * Create a sound disk.
	 * @param root the directory, which is created. The files of the library are put
	 * beside it
	 * @throws IOException if the library can't be compiled
	 */
	public FailingDisk(Path root) throws IOException {
		this.root = Files.createDirectories(root).toRealPath();
		Path own = Files.createDirectories(Path.of(this.root + ".failing"));
		this.library = PreloadedLibrary.compile("failing-disk", own);
		this.controlFile = Files.write(own.resolve("control"), new byte[IS_TRACING + Long.BYTES]);
		this.log = Files.write(own.resolve("control.log"), new byte[0]);
		try (FileChannel file = FileChannel.open(this.controlFile, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
			this.control = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size()).order(ByteOrder.nativeOrder());
		}
	}

	/**
	 * Return the directory.
	 */
	public Path root() {
		return this.root;
	}

	/**
	 * Return the command prefix that starts a process with this disk. Libraries that are
	 * already preloaded stay first.
	 */
	public List<String> wrapper() {
		return List.of("env", "FAILING_DISK=" + this.controlFile, "FAILING_DISK_ROOT=" + this.root, "sh", "-c",
				"LD_PRELOAD=\"${LD_PRELOAD:+$LD_PRELOAD:}$0\" exec \"$@\"", this.library.toString());
	}

	/**
	 * Let calls fail, in addition to those that fail already. A fault that is given again
	 * begins anew.
	 * @param fault which calls fail, and how
	 */
	public void fail(Fault fault) {
		byte[] pattern = (fault.pattern() + "\0").getBytes(StandardCharsets.UTF_8);
		if (!this.faults.contains(fault)) {
			this.faults.add(fault);
		}
		if (this.faults.size() > RULES || pattern.length > RULE_SIZE - PATTERN) {
			throw new IllegalStateException("There is no room for " + fault);
		}
		int at = RULE_SIZE * this.faults.indexOf(fault);
		Corruption corruption = fault.corruption();
		this.control.putInt(at + 4, (corruption != null) ? 0 : fault.error().number)
			.putInt(at + 8,
					(corruption != null) ? Effect.values().length + corruption.ordinal() : fault.effect().ordinal())
			.putInt(at + 12, fault.skipped())
			.putInt(at + 16, fault.failing())
			.put(at + PATTERN, pattern)
			// this makes the rule count
			.putInt(at, fault.calls().stream().mapToInt((call) -> 1 << call.ordinal()).sum());
	}

	/**
	 * Let all calls succeed again.
	 */
	public void recover() {
		for (int rule = 0; rule < RULES; rule++) {
			this.control.putInt(RULE_SIZE * rule, 0);
		}
		this.faults.clear();
	}

	/**
	 * Return whether a fault has let a call fail. Ask before {@link #recover()}.
	 */
	public boolean hasStruck(Fault fault) {
		return this.control.getInt(RULE_SIZE * this.faults.indexOf(fault) + 16) < fault.failing();
	}

	/**
	 * Return how many calls a fault has skipped. One that skips all calls thus counts
	 * them. Ask before {@link #recover()}.
	 */
	public int skippedBy(Fault fault) {
		return fault.skipped() - this.control.getInt(RULE_SIZE * this.faults.indexOf(fault) + 12);
	}

	/**
	 * Set whether the changes that succeed are noted for {@link #sites()}. Reads are not.
	 */
	public void trace(boolean tracing) {
		this.control.putInt(IS_TRACING, tracing ? 1 : 0);
	}

	/**
	 * Return the kinds of calls that were traced or have failed, in a fixed order.
	 */
	public List<Site> sites() throws IOException {
		return logged("").distinct().sorted((a, b) -> a.toString().compareTo(b.toString())).toList();
	}

	/**
	 * Return the site of each call that has failed, the oldest first.
	 */
	public List<Site> failures() throws IOException {
		return logged("failed").toList();
	}

	private Stream<Site> logged(String outcome) throws IOException {
		return Files.readAllLines(this.log)
			.stream()
			.filter((line) -> line.startsWith(outcome))
			.map((line) -> line.split("\t"))
			.map((fields) -> Site.of(Call.valueOf(fields[1]), fields[2]));
	}

	/**
	 * Return the files with bytes that a failed sync has lost, and that were not written
	 * again. They can be read, but would be gone after a power failure.
	 */
	public List<String> filesWithLostBytes() throws IOException {
		List<Long> inodes = new ArrayList<>();
		for (int at = FIRST_RANGE; at < IS_TRACING; at += RANGE_SIZE) {
			if (this.control.getLong(at + 24) != 0 && this.control.getLong(at + 8) < this.control.getLong(at + 16)) {
				inodes.add(this.control.getLong(at));
			}
		}
		List<String> names = new ArrayList<>();
		try (Stream<Path> files = Files.walk(this.root)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (inodes.contains((Long) Files.getAttribute(file, "unix:ino"))) {
					names.add(this.root.relativize(file).toString());
				}
			}
		}
		return names;
	}

	/**
	 * The kinds of calls.
	 */
	public enum Call {

		CREATE, ALLOCATE, WRITE, TRUNCATE, SYNC, RENAME, LINK, DELETE,

		/**
		 * A read that gives bytes. The engine may read a page twice: first from the
		 * system's cache, and after a failure from the disk. Mapped files and
		 * {@code FileChannel.transferTo} don't count.
		 */
		READ;

		/**
		 * Return the calls that change files, which are all but {@link #READ}.
		 */
		public static Call[] changes() {
			return EnumSet.complementOf(EnumSet.of(READ)).toArray(Call[]::new);
		}

	}

	/**
	 * How much of its work a failing call does.
	 */
	public enum Effect {

		/** Nothing. */
		NOTHING,

		/** A write stores half of its sectors. Other calls do nothing. */
		HALF,

		/** All of it, as when only the answer of a disk is lost. */
		ALL

	}

	/**
	 * How a call fails although it reports success.
	 */
	public enum Corruption {

		/** A write stores nothing. The file keeps its old bytes, or grows by zeros. */
		LOST_WRITE(Call.WRITE),

		/** A read gives one wrong bit. The file stays as it is. */
		FLIPPED_BIT(Call.READ),

		/** A read gives only zeros. The file stays as it is. */
		ZEROS(Call.READ);

		private final Call call;

		Corruption(Call call) {
			this.call = call;
		}

	}

	/**
	 * The errors of a disk.
	 */
	public enum Errno {

		EIO(5), ENOSPC(28), EROFS(30), EDQUOT(122);

		private final int number;

		Errno(int number) {
			this.number = number;
		}

	}

	/**
	 * A kind of call on a kind of file.
	 *
	 * @param call the call
	 * @param pattern the paths of such files below the root, as a pattern of the shell
	 */
	public record Site(Call call, String pattern) {

		/**
		 * Replace the parts of a path that are numbers or random.
		 */
		static Site of(Call call, String path) {
			return new Site(call,
					path.replaceFirst("/\\.$", "")
						.replaceAll("(tmp-(?:statement-)?)\\w{6}$", "$1??????")
						.replaceAll("\\b\\d[-\\d]*\\b(?![-\\w])", "#")
						.replaceAll("[-\\w]*\\p{XDigit}{8}[-\\w]*", "*")
						.replaceAll("\\d+", "#")
						.replace("#", "[0-9]*"));
		}

		@Override
		public String toString() {
			return this.call + " " + this.pattern;
		}

	}

	/**
	 * Which calls fail, and how.
	 *
	 * @param calls the kinds of calls
	 * @param pattern their files below the root, as a pattern of the shell in which a
	 * star matches slashes too
	 * @param error their error
	 * @param effect what they do all the same
	 * @param corruption what they do in place of error and effect, if they report success
	 * @param skipped how many of them succeed first
	 * @param failing how many of them fail then
	 */
	public record Fault(Set<Call> calls, String pattern, Errno error, Effect effect, @Nullable Corruption corruption,
			int skipped, int failing) {

		/**
		 * Return a fault in which all changes of some files fail with EIO, and do
		 * nothing.
		 */
		public static Fault of(String pattern) {
			return of(pattern, Call.changes());
		}

		/**
		 * Return the same for some kinds of calls.
		 */
		public static Fault of(String pattern, Call... calls) {
			return new Fault(EnumSet.copyOf(List.of(calls)), pattern, Errno.EIO, Effect.NOTHING, null, 0,
					Integer.MAX_VALUE);
		}

		/**
		 * Return a fault in which all writes or all reads of some files fail silently.
		 */
		public static Fault of(String pattern, Corruption corruption) {
			return new Fault(EnumSet.of(corruption.call), pattern, Errno.EIO, Effect.NOTHING, corruption, 0,
					Integer.MAX_VALUE);
		}

		/**
		 * Return this fault with another error and effect.
		 */
		public Fault with(Errno error, Effect effect) {
			return new Fault(this.calls, this.pattern, error, effect, null, this.skipped, this.failing);
		}

		/**
		 * Return this fault with any error and effect.
		 */
		public Fault withAny(Random random) {
			return with(Errno.values()[random.nextInt(Errno.values().length)],
					Effect.values()[random.nextInt(Effect.values().length)]);
		}

		/**
		 * Return this fault for only some of its calls.
		 * @param skipped how many succeed first
		 * @param failing how many fail then
		 */
		public Fault only(int skipped, int failing) {
			return new Fault(this.calls, this.pattern, this.error, this.effect, this.corruption, skipped, failing);
		}

	}

}
