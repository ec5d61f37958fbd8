package io.github.dqlite4j.client.tls;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.ReaderId;

/**
 * A reader's token: a prefix and the reader's name, then in hexadecimal digits its serial
 * number, the name of the secret, the fingerprint of the nodes' key, its own key, and a
 * CRC-32 of the text so far. Messages never contain the text.
 */
final class ReaderToken extends KeyContext {

	static final String PREFIX = "dqread1_";

	private static final int KEY_BYTES = 32;

	private static final int BYTES = Long.BYTES + NAME_BYTES + 2 * KEY_BYTES;

	private static final Pattern FORM = Pattern.compile(PREFIX + "(.+)_([0-9a-f]{" + 2 * BYTES + "})([0-9a-f]{8})");

	private final ReaderId reader;

	private final byte[] secretName = new byte[NAME_BYTES];

	private final byte[] nodeKey = new byte[KEY_BYTES];

	private final byte[] seed = new byte[KEY_BYTES];

	ReaderToken(String text) {
		super(text);
		Matcher parts = FORM.matcher(text);
		if (!parts.matches() || !withChecksum(text.substring(0, parts.start(3))).equals(text)) {
			throw new IllegalArgumentException("the reader's token is mistyped or incomplete: copy it again");
		}
		ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(parts.group(2)));
		this.reader = new ReaderId(parts.group(1), bytes.getLong());
		bytes.get(this.secretName).get(this.nodeKey).get(this.seed);
	}

	static String encode(ReaderId reader, byte[] secretName, byte[] nodeKey, byte[] seed) {
		ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(reader.serial()).put(secretName).put(nodeKey).put(seed);
		return withChecksum(PREFIX + reader.name() + "_" + HexFormat.of().formatHex(bytes.array()));
	}

	private static String withChecksum(String text) {
		return text + SecretText.checksum(text.getBytes(StandardCharsets.US_ASCII));
	}

	@Override
	byte[] nameBytes() {
		return this.secretName;
	}

	@Override
	KeyMaterial material() throws GeneralSecurityException {
		return SeededKey.of(this.seed, this.reader.text());
	}

	@Override
	SecretTrust trust() {
		return new SecretTrust((node) -> SecretTrust.hasKey(node, this.nodeKey), (client) -> false,
				"does not have the secret that this token was made from: get a new token with 'dqlite reader "
						+ this.reader.name() + "'");
	}

}
