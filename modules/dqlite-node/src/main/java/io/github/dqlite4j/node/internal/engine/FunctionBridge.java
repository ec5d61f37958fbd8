package io.github.dqlite4j.node.internal.engine;

import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

import com.sun.jna.Callback;
import com.sun.jna.CallbackReference;
import com.sun.jna.CallbackThreadInitializer;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import io.github.dqlite4j.jdbc.internal.values.JavaFunction;
import io.github.dqlite4j.jdbc.internal.values.JavaFunctions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers functions in Java to the engine, as {@code java_functions.h} describes.
 * <p>
 * Each call is an upcall of the JDK, which is many times quicker than a callback of JNA.
 * But an upcall ends the JVM if it can't attach its thread, as when the heap is full. So
 * JNA attaches each thread first, and a failure of that is an error of the statement.
 */
final class FunctionBridge {

	/**
	 * The bridge of all nodes. The engine needs it to stay reachable.
	 */
	static final FunctionBridge SHARED = new FunctionBridge(JavaFunctions.all());

	private static final Logger logger = LoggerFactory.getLogger(FunctionBridge.class);

	// struct java_function, which begins with the name

	private static final int NUMBER = 48;

	private static final int ARGUMENTS = 52;

	private static final int ATTACH = 56;

	private static final int SIZE = 64;

	private static final int MOST_ARGUMENTS = 16;

	private final List<JavaFunction> functions;

	private final Attach attach = this::attach;

	private final Memory table;

	private final ReentrantLock linking = new ReentrantLock();

	private long entry;

	FunctionBridge(List<JavaFunction> functions) {
		this.functions = functions;
		Native.setCallbackThreadInitializer(this.attach, new CallbackThreadInitializer(true, false, "dqlite-sql"));
		this.table = new Memory((functions.size() + 1L) * SIZE);
		this.table.clear();
		for (int i = 0; i < functions.size(); i++) {
			JavaFunction function = functions.get(i);
			byte[] name = function.name().getBytes(StandardCharsets.UTF_8);
			if (name.length >= NUMBER || function.arity() > MOST_ARGUMENTS) {
				throw new IllegalArgumentException(function.name() + " has too long a name, or too many arguments");
			}
			Pointer row = this.table.share((long) i * SIZE);
			row.write(0, name, 0, name.length);
			row.setInt(NUMBER, i);
			row.setInt(ARGUMENTS, function.arity());
			row.setPointer(ATTACH, CallbackReference.getFunctionPointer(this.attach));
		}
	}

	Pointer table() {
		return this.table;
	}

	/**
	 * Linking is slow, so it waits for the first call of a function.
	 */
	private void attach(Pointer entryOfThread) {
		this.linking.lock();
		try {
			if (this.entry == 0) {
				this.entry = link();
			}
			entryOfThread.setLong(0, this.entry);
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			logger.error("The engine can't call the SQL functions that are written in Java", ex);
		}
		finally {
			this.linking.unlock();
		}
	}

	/**
	 * Pointers are passed as numbers, because an {@link AddressLayout} would allocate
	 * before a failure can be caught. All supported platforms pass both alike.
	 */
	@SuppressWarnings("restricted")
	private long link() throws ReflectiveOperationException {
		FunctionDescriptor signature = FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG,
				ValueLayout.JAVA_LONG);
		MethodHandle target = MethodHandles.lookup()
			.bind(new FunctionCalls(this.functions), "call", signature.toMethodType());
		return Linker.nativeLinker().upcallStub(target, signature, Arena.global()).address();
	}

	/**
	 * The function {@code attach} in {@code struct java_function}.
	 */
	interface Attach extends Callback {

		void invoke(Pointer entry);

	}

}
