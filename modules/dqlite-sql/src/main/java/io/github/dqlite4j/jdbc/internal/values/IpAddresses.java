package io.github.dqlite4j.jdbc.internal.values;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The three forms of an address in an {@code INET} column. SQL writes its text. Hibernate
 * writes the 4 or 16 bytes of an {@code InetAddress}, and the UTF-8 of a {@code String}.
 */
public final class IpAddresses {

	private static final int V4_BYTES = 4;

	private static final int V6_BYTES = 16;

	/** An IPv4 address as PostgreSQL prints it. */
	static final Pattern V4 = Pattern.compile("%1$s(\\.%1$s){3}".formatted("(25[0-5]|(2[0-4]|1\\d|[1-9])?\\d)"));

	private static final Pattern V6 = Pattern.compile("\\p{XDigit}*+:[\\p{XDigit}:]++");

	private static final Pattern WRITTEN = Pattern.compile("[\\p{XDigit}:./]++");

	private IpAddresses() {
	}

	/**
	 * Return whether a declared type is one of addresses.
	 */
	public static boolean isType(String declared) {
		return declared.equalsIgnoreCase("INET") || declared.equalsIgnoreCase("CIDR");
	}

	/**
	 * Return the text for any of the forms.
	 */
	public static String text(Object address) {
		if (!(address instanceof byte[] bytes)) {
			return address.toString();
		}
		String text = new String(bytes, StandardCharsets.UTF_8);
		return (bytes.length == V4_BYTES || bytes.length == V6_BYTES && !WRITTEN.matcher(text).matches())
				? NetworkAddress.text(bytes) : text;
	}

	/**
	 * Return the 4 or 16 bytes, or the value itself if it is no single address.
	 */
	public static Object bytes(Object address) {
		String text = text(address);
		boolean v6 = V6.matcher(text).matches();
		if (!v6 && !V4.matcher(text).matches()) {
			return address;
		}
		try {
			// neither a valid IPv4 address nor a text in brackets is looked up in DNS
			byte[] bytes = InetAddress.getByName(v6 ? "[" + text + "]" : text).getAddress();
			return (v6 == (bytes.length == V6_BYTES)) ? bytes : address;
		}
		catch (UnknownHostException ex) {
			return address;
		}
	}

	/**
	 * Return the UTF-8, or the value itself if that would be another address: the bytes
	 * of {@code ::12} are {@code 58.58.49.50}.
	 */
	public static Object utf8(Object address) {
		byte[] bytes = text(address).getBytes(StandardCharsets.UTF_8);
		return text(bytes).equals(text(address)) ? bytes : address;
	}

}
