package io.github.dqlite4j.jdbc.internal.values;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Reads and prints the values of {@code inet}, {@code cidr} and {@code macaddr} as
 * PostgreSQL does. Java's own parser takes {@code 10.1} for 10.0.0.1, and makes an IPv4
 * address of {@code ::ffff:1.2.3.4}.
 * <p>
 * Each conversion takes the name for its error, or {@code null} to return a value that is
 * not valid unchanged.
 */
public final class NetworkAddress {

	private static final int V4_BYTES = 4;

	private static final int V6_BYTES = 16;

	private static final int V6_WORDS = 8;

	private static final Pattern V4 = Pattern.compile("(\\d{1,9}+(?:\\.\\d{1,9}+){0,3}+)(?:/(\\d{1,9}+))?+");

	private static final Pattern V6 = Pattern.compile("([\\p{XDigit}:.]{2,45}+)(?:/(0|[1-9]\\d{0,2}+))?+");

	private static final Pattern WORD = Pattern.compile("\\p{XDigit}{1,4}+");

	private static final Pattern LAST_FOUR_BYTES = Pattern.compile("(?:(?:0|[1-9]\\d{0,2}+)(?:\\.(?!$)|$)){4}");

	private static final Pattern MAC = Pattern
		.compile("\\s*+(X{1,2}([:-])X{1,2}(?:\\2X{1,2}){4}|X{6}[:-]?X{6}|X{4}([.-])X{4}\\3X{4})\\s*+".replace("X",
				"\\p{XDigit}"));

	private static final Refusal NO_ADDRESS = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not an IP address: write it like 192.0.2.1, 192.0.2.0/24 or 2001:db8::1");

	private static final Refusal NO_NETWORK = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"has bits set to the right of its mask: clear them, or use the type inet");

	private static final Refusal NO_MAC = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not a MAC address: write it like 08:00:2b:01:02:03");

	private final byte[] bytes;

	private final int mask;

	private NetworkAddress(byte[] bytes, int mask) {
		this.bytes = bytes;
		this.mask = mask;
	}

	/**
	 * Return an {@code inet}, which has its mask only if that leaves out some bits.
	 * @param value a text, or one of the {@linkplain IpAddresses forms of Hibernate}
	 */
	public static Object inet(Object value, @Nullable String name) throws SQLException {
		if (value instanceof String text && IpAddresses.V4.matcher(text).matches()) {
			return text;
		}
		NetworkAddress address = parse(IpAddresses.text(value), false);
		Object result = (address == null) ? NO_ADDRESS
				: text(address.bytes) + ((address.mask < address.bytes.length * Byte.SIZE) ? "/" + address.mask : "");
		return Refusal.unless(result, value, name);
	}

	/**
	 * Return a {@code cidr}, which always has its mask.
	 */
	public static Object cidr(Object value, @Nullable String name) throws SQLException {
		NetworkAddress address = parse(IpAddresses.text(value), true);
		Object result = (address == null) ? NO_ADDRESS
				: address.hasHostBits() ? NO_NETWORK : text(address.bytes) + "/" + address.mask;
		return Refusal.unless(result, value, name);
	}

	/**
	 * Return a {@code macaddr}.
	 */
	public static Object mac(Object value, @Nullable String name) throws SQLException {
		Matcher mac = MAC.matcher((value instanceof String text) ? text : "");
		if (!mac.matches()) {
			return Refusal.unless(NO_MAC, value, name);
		}
		String digits = Stream.of(mac.group(1).split("[:.-]"))
			.map((group) -> (group.length() == 1) ? "0" + group : group)
			.collect(Collectors.joining());
		return HexFormat.ofDelimiter(":").formatHex(HexFormat.of().parseHex(digits));
	}

	private boolean hasHostBits() {
		return IntStream.range(this.mask, this.bytes.length * Byte.SIZE)
			.anyMatch((bit) -> (this.bytes[bit / Byte.SIZE] & 0x80 >> bit % Byte.SIZE) != 0);
	}

	private static @Nullable NetworkAddress parse(String text, boolean isNetwork) {
		boolean isV6 = text.indexOf(':') >= 0;
		Matcher parts = (isV6 ? V6 : V4).matcher(text);
		byte[] given = !parts.matches() ? null : isV6 ? v6(parts.group(1)) : octets(parts.group(1));
		if (given == null) {
			return null;
		}
		int length = isV6 ? V6_BYTES : V4_BYTES;
		int mask = (parts.group(2) != null) ? Integer.parseInt(parts.group(2))
				: (isNetwork && !isV6) ? maskOfClass(given) : length * Byte.SIZE;
		// an address may leave out only the octets that its mask does not cover
		boolean isValid = mask <= length * Byte.SIZE && (isNetwork || mask / Byte.SIZE <= given.length);
		return isValid ? new NetworkAddress(Arrays.copyOf(given, length), mask) : null;
	}

	/**
	 * A network without a mask has that of its class, or covers all its octets.
	 */
	private static int maskOfClass(byte[] octets) {
		int first = Byte.toUnsignedInt(octets[0]);
		int ofClass = (first >= 240) ? 32 : (first >= 224) ? 8 : (first >= 192) ? 24 : (first >= 128) ? 16 : 8;
		return (first == 224 && octets.length == 1) ? 4 : Math.max(ofClass, octets.length * Byte.SIZE);
	}

	private static byte @Nullable [] octets(String dotted) {
		String[] numbers = dotted.split("\\.");
		byte[] octets = new byte[numbers.length];
		for (int i = 0; i < numbers.length; i++) {
			int number = Integer.parseInt(numbers[i]);
			if (number > 0xff) {
				return null;
			}
			octets[i] = (byte) number;
		}
		return octets;
	}

	private static byte @Nullable [] v6(String text) {
		int gap = text.indexOf("::");
		byte[] start = words((gap >= 0) ? text.substring(0, gap) : text, gap < 0);
		byte[] end = words((gap >= 0) ? text.substring(gap + 2) : "", true);
		if (start == null || end == null
				|| ((gap >= 0) ? start.length + end.length >= V6_BYTES : start.length != V6_BYTES)) {
			return null;
		}
		byte[] bytes = Arrays.copyOf(start, V6_BYTES);
		System.arraycopy(end, 0, bytes, V6_BYTES - end.length, end.length);
		return bytes;
	}

	/**
	 * Read groups with colons between them.
	 * @param isEnd whether the last one may be an IPv4 address
	 */
	private static byte @Nullable [] words(String text, boolean isEnd) {
		List<String> groups = text.isEmpty() ? List.of() : List.of(text.split(":", -1));
		StringBuilder digits = new StringBuilder();
		for (int i = 0; i < groups.size(); i++) {
			String group = groups.get(i);
			if (WORD.matcher(group).matches()) {
				digits.repeat('0', 4 - group.length()).append(group);
			}
			else if (isEnd && i == groups.size() - 1 && LAST_FOUR_BYTES.matcher(group).matches()
					&& octets(group) instanceof byte[] octets) {
				HexFormat.of().formatHex(digits, octets);
			}
			else {
				return null;
			}
		}
		return HexFormat.of().parseHex(digits);
	}

	/**
	 * Print 4 or 16 bytes. The first of the longest runs of zeros is left out, so
	 * {@code 1:0:0:2:0:0:0:3} is {@code 1:0:0:2::3}.
	 */
	static String text(byte[] bytes) {
		if (bytes.length == V4_BYTES) {
			return lastFourBytes(bytes);
		}
		List<String> words = IntStream.range(0, V6_WORDS)
			.mapToObj((i) -> Integer.toHexString((bytes[2 * i] & 0xff) << Byte.SIZE | bytes[2 * i + 1] & 0xff))
			.toList();
		int start = 0;
		int longest = 0;
		int run = 0;
		for (int i = 0; i < V6_WORDS; i++) {
			run = words.get(i).equals("0") ? run + 1 : 0;
			if (run > longest) {
				longest = run;
				start = i + 1 - run;
			}
		}
		if (start == 0 && (longest == 6 || longest == 5 && words.get(5).equals("ffff"))) {
			return ((longest == 6) ? "::" : "::ffff:") + lastFourBytes(bytes);
		}
		return (longest < 2) ? String.join(":", words) : String.join(":", words.subList(0, start)) + "::"
				+ String.join(":", words.subList(start + longest, V6_WORDS));
	}

	private static String lastFourBytes(byte[] bytes) {
		return IntStream.range(bytes.length - V4_BYTES, bytes.length)
			.mapToObj((i) -> Integer.toString(Byte.toUnsignedInt(bytes[i])))
			.collect(Collectors.joining("."));
	}

}
