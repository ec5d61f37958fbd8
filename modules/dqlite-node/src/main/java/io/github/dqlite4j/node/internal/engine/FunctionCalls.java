package io.github.dqlite4j.node.internal.engine;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.values.JavaFunction;
import io.github.dqlite4j.jdbc.internal.values.JavaFunction.Failure;

/**
 * Answers the engine's calls of the functions of a {@link FunctionBridge}. Arguments and
 * results are a {@code struct java_value} in the engine's memory.
 */
final class FunctionCalls {

	@SuppressWarnings("restricted")
	private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

	// struct java_value, which begins with the type

	private static final int LENGTH = 8;

	private static final int CONTENT = 16;

	private static final int SIZE = 24;

	private static final int INTEGER = 1;

	private static final int FLOAT = 2;

	private static final int TEXT = 3;

	private static final int BLOB = 4;

	private static final int NULL = 5;

	private static final int ERROR = 6;

	private static final int SHORTAGE = 7;

	private static final int FETCH = -1;

	/**
	 * A function needs several times its argument. The heap may be that of the
	 * application, whose own threads would fail if it were full.
	 */
	private static final long LARGEST_ARGUMENT = Runtime.getRuntime().maxMemory() / 16;

	private final List<JavaFunction> functions;

	/**
	 * The result for which the engine is making room.
	 */
	private final ThreadLocal<@Nullable Bytes> unfetched = new ThreadLocal<>();

	FunctionCalls(List<JavaFunction> functions) {
		this.functions = functions;
	}

	/**
	 * Call a function. Anything that this threw would end the JVM.
	 */
	void call(int function, long arguments, long result) {
		try {
			if (function == FETCH) {
				fetch(result);
			}
			else {
				write(answer(this.functions.get(function), arguments), result);
			}
		}
		catch (Throwable ex) {
			// the result gets its type last, so the engine sees that it has none
		}
	}

	private static @Nullable Object answer(JavaFunction function, long arguments) {
		@Nullable Object[] values = new Object[function.arity()];
		for (int i = 0; i < values.length; i++) {
			long value = arguments + (long) i * SIZE;
			if (word(value + LENGTH) > LARGEST_ARGUMENT) {
				return new Failure("[54000] A value of " + word(value + LENGTH) + " bytes is too large for "
						+ function.name() + ", which takes a sixteenth of the heap of the leader's JVM. Give that a"
						+ " larger -Xmx", true);
			}
			values[i] = read(value);
		}
		return function.answer(values);
	}

	private static @Nullable Object read(long value) {
		return switch ((int) word(value)) {
			case INTEGER -> Long.valueOf(word(value + CONTENT));
			case FLOAT -> Double.valueOf(Double.longBitsToDouble(word(value + CONTENT)));
			case TEXT -> new String(bytes(value), StandardCharsets.UTF_8);
			case BLOB -> bytes(value);
			default -> null;
		};
	}

	private static byte[] bytes(long value) {
		byte[] bytes = new byte[(int) word(value + LENGTH)];
		MemorySegment.copy(MEMORY, ValueLayout.JAVA_BYTE, word(value + CONTENT), bytes, 0, bytes.length);
		return bytes;
	}

	private void write(@Nullable Object value, long result) {
		switch (value) {
			case null -> setWord(result, NULL);
			case Long number -> {
				setWord(result + CONTENT, number);
				setWord(result, INTEGER);
			}
			case Double number -> {
				setWord(result + CONTENT, Double.doubleToRawLongBits(number));
				setWord(result, FLOAT);
			}
			case String text -> offer(new Bytes(TEXT, text.getBytes(StandardCharsets.UTF_8)), result);
			case Failure failure -> offer(new Bytes(failure.isTransient() ? SHORTAGE : ERROR,
					failure.message().getBytes(StandardCharsets.UTF_8)), result);
			default -> offer(new Bytes(BLOB, (byte[]) value), result);
		}
	}

	private void offer(Bytes bytes, long result) {
		if (!bytes.copyTo(result)) {
			this.unfetched.set(bytes);
			setWord(result + LENGTH, bytes.content.length);
		}
	}

	private void fetch(long result) {
		Bytes bytes = this.unfetched.get();
		this.unfetched.remove();
		if (bytes != null) {
			bytes.copyTo(result);
		}
	}

	private static long word(long address) {
		return MEMORY.get(ValueLayout.JAVA_LONG_UNALIGNED, address);
	}

	private static void setWord(long address, long word) {
		MEMORY.set(ValueLayout.JAVA_LONG_UNALIGNED, address, word);
	}

	private record Bytes(int type, byte[] content) {

		/**
		 * Make these the result if it has room, and return whether it has.
		 */
		boolean copyTo(long result) {
			if (this.content.length > word(result + LENGTH)) {
				return false;
			}
			MemorySegment.copy(this.content, 0, MEMORY, ValueLayout.JAVA_BYTE, word(result + CONTENT),
					this.content.length);
			setWord(result + LENGTH, this.content.length);
			setWord(result, this.type);
			return true;
		}

	}

}
