package io.github.dqlite4j.tool.cli.internal;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;

import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import io.github.dqlite4j.client.ConnectionOptions;
import org.slf4j.LoggerFactory;

/**
 * Makes a new JVM compile the cipher of TLS before a command moves much data.
 * <p>
 * The JVM uses the processor's instructions for AES-GCM only in fully compiled code, and
 * it compiles a method after some thousand calls, however long each takes. With records
 * of 16 KB, the first hundred megabytes would pass at a tenth of the speed. Single blocks
 * make as many calls in a moment. They have a key of their own, and are thrown away.
 */
public final class CipherWarmUp {

	private static final int ROUNDS = 200;

	private static final int BLOCKS_PER_ROUND = 100;

	private static final int BLOCK_BYTES = 16;

	/**
	 * Enough to take the path of a full record.
	 */
	private static final int RECORD_BYTES = 1024;

	private static final int HEADER_BYTES = 5;

	private static final int KEY_BYTES = 32;

	private static final int NONCE_BYTES = 12;

	private static final int TAG_BITS = 128;

	private CipherWarmUp() {
	}

	/**
	 * Begin in the background, if the connections of these options are encrypted.
	 */
	public static void startFor(ConnectionOptions options) {
		if (options.tls() != null) {
			Thread.ofPlatform().daemon().name("dqlite-cipher-warm-up").start(CipherWarmUp::run);
		}
	}

	private static void run() {
		try {
			Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
			SecretKeySpec key = new SecretKeySpec(new byte[KEY_BYTES], "AES");
			byte[] blocks = new byte[2 * BLOCK_BYTES];
			for (int round = 0; round < ROUNDS; round++) {
				cipher.init(Cipher.ENCRYPT_MODE, key, nonce(2 * round));
				for (int i = 0; i < BLOCKS_PER_ROUND; i++) {
					cipher.update(blocks, 0, BLOCK_BYTES, blocks, BLOCK_BYTES);
				}
				passRecord(cipher, key, nonce(2 * round + 1), RECORD_BYTES + round);
			}
		}
		catch (GeneralSecurityException ex) {
			LoggerFactory.getLogger(CipherWarmUp.class).debug("This JVM's cipher can't be warmed up", ex);
		}
	}

	/**
	 * Encrypt and decrypt as TLS does. The compiler leaves out the branches that it has
	 * never seen taken, and the first real record would then discard its code.
	 */
	private static void passRecord(Cipher cipher, SecretKeySpec key, GCMParameterSpec nonce, int length)
			throws GeneralSecurityException {
		ByteBuffer record = ByteBuffer.allocate(length + TAG_BITS / Byte.SIZE);
		cipher.init(Cipher.ENCRYPT_MODE, key, nonce);
		cipher.updateAAD(new byte[HEADER_BYTES]);
		cipher.doFinal(record.slice(0, length), record.duplicate());
		cipher.init(Cipher.DECRYPT_MODE, key, nonce);
		cipher.updateAAD(new byte[HEADER_BYTES]);
		cipher.doFinal(record.duplicate(), record);
	}

	private static GCMParameterSpec nonce(int number) {
		return new GCMParameterSpec(TAG_BITS, ByteBuffer.allocate(NONCE_BYTES).putInt(number).array());
	}

}
