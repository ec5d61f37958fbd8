package io.github.dqlite4j.jdbc.sql;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets Jazzer search for a text that violates the {@link SqlProperties}. There is one
 * target, because Jazzer runs only one in a JVM. Its bytes are the choices of a
 * {@link RandomSql}, or the text itself.
 */
class SqlFuzzer {

	@MethodSource("seeds")
	@FuzzTest
	void anyText(byte @NotNull [] input) {
		ByteBuffer bytes = ByteBuffer.wrap(input);
		RandomSql random = new RandomSql((bound) -> choose(bytes, bound));
		SqlProperties.checkAll(switch (choose(bytes, 4)) {
			case 0 -> random.statement();
			case 1 -> random.damagedScript();
			case 2 -> random.statement() + StandardCharsets.UTF_8.decode(bytes);
			default -> StandardCharsets.UTF_8.decode(bytes).toString();
		});
	}

	private static int choose(ByteBuffer bytes, int bound) {
		int choice = 0;
		for (int rest = bound - 1; rest > 0 && bytes.hasRemaining(); rest >>= Byte.SIZE) {
			choice = choice << Byte.SIZE | Byte.toUnsignedInt(bytes.get());
		}
		return choice % bound;
	}

	/**
	 * Without long inputs to begin with, the fuzzer spends minutes on a few bytes.
	 */
	static Stream<byte[]> seeds() {
		return IntStream.range(0, 8).mapToObj((seed) -> {
			byte[] input = new byte[200];
			new Random(seed).nextBytes(input);
			input[0] = (byte) seed;
			return input;
		});
	}

}
