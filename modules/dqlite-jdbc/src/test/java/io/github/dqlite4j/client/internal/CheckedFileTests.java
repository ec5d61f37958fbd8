package io.github.dqlite4j.client.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CheckedFile}.
 */
class CheckedFileTests {

	private static final int PAGE = 4096;

	private final Random random = new Random(102);

	private final Path path;

	CheckedFileTests(@TempDir Path directory) {
		this.path = directory.resolve("file");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void actsLikeAnArray(boolean isForPages) throws IOException {
		byte[] model = {};
		CheckedFile file = isForPages ? CheckedFile.createForPages(this.path) : CheckedFile.create(this.path);
		for (int i = 0; i < 300; i++) {
			int unit = List.of(1, PAGE, 16 * PAGE).get(this.random.nextInt(3));
			int position = this.random.nextInt(200_000) / unit * unit;
			byte[] bytes = bytes(1 + this.random.nextInt(70_000) / unit * unit);
			switch (this.random.nextInt(4)) {
				case 0 -> {
					file.setSize(position);
					model = Arrays.copyOf(model, position);
				}
				case 1 -> {
					try (OutputStream out = file.output()) {
						out.write(bytes);
					}
					model = with(model, model.length, bytes);
				}
				default -> {
					file.write(position, bytes, 0, bytes.length);
					model = with(model, position, bytes);
				}
			}
			int from = this.random.nextInt(model.length + 1);
			byte[] read = new byte[this.random.nextInt(model.length - from + 1)];
			file.read(from, read, 0, read.length);
			assertThat(Arrays.mismatch(read, Arrays.copyOfRange(model, from, from + read.length))).isNegative();
			assertThat(Arrays.mismatch(content(file), model)).isNegative();
			assertThat(Arrays.mismatch(content(CheckedFile.of(this.path)), model)).isNegative();
		}
		file.close();
	}

	@Test
	void exposesEachKindOfBadBlock() throws IOException {
		try (CheckedFile file = CheckedFile.createForPages(this.path)) {
			file.write(0, bytes(2 * PAGE), 0, 2 * PAGE);
			byte[] older = Files.readAllBytes(this.path);
			file.write(PAGE + 9, bytes(8), 0, 8);
			file.close();
			byte[] sound = Files.readAllBytes(this.path);
			byte[] flipped = with(sound, PAGE, new byte[] { (byte) (sound[PAGE] ^ 1) });
			byte[] misplaced = with(sound, PAGE, Arrays.copyOf(sound, PAGE));
			byte[] zeros = with(sound, PAGE, new byte[PAGE]);
			for (byte[] bad : List.of(older, flipped, misplaced, zeros, Arrays.copyOf(sound, PAGE))) {
				Files.write(this.path, bad);
				assertThatExceptionOfType(CheckedFile.DamagedException.class).isThrownBy(file::verify);
				assertThatExceptionOfType(CheckedFile.DamagedException.class)
					.isThrownBy(() -> file.read(PAGE + 100, new byte[1], 0, 1));
				assertThatExceptionOfType(CheckedFile.DamagedException.class)
					.as("a small write must not give the rest of its block a new checksum")
					.isThrownBy(() -> file.write(PAGE + 100, new byte[1], 0, 1));
			}
			Files.write(this.path, sound);
			assertThat(content(file)).isEqualTo(sound);
		}
	}

	private byte[] bytes(int length) {
		byte[] bytes = new byte[length];
		this.random.nextBytes(bytes);
		return bytes;
	}

	private static byte[] with(byte[] content, int position, byte[] bytes) {
		byte[] result = Arrays.copyOf(content, Math.max(content.length, position + bytes.length));
		System.arraycopy(bytes, 0, result, position, bytes.length);
		return result;
	}

	private static byte[] content(CheckedFile file) throws IOException {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		file.copyTo(out);
		return out.toByteArray();
	}

}
