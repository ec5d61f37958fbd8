package io.github.dqlite4j.testing;

import java.beans.Expression;

/**
 * Calls public methods of the driver and the node by their names. This module is built
 * before both, whose own tests use it.
 */
final class ProductClasses {

	private ProductClasses() {
	}

	/**
	 * Load a class.
	 * @param name its name below the root package
	 */
	static Class<?> named(String name) {
		try {
			return Class.forName("io.github.dqlite4j." + name);
		}
		catch (ClassNotFoundException ex) {
			throw new AssertionError("The tests of this module need " + name + " on their class path", ex);
		}
	}

	/**
	 * Call a method, and throw what it throws.
	 * @param target an object, or a class for a static method
	 * @param method the name of the method, or {@code new} for a constructor
	 */
	static Object call(Object target, String method, Object... arguments) throws Exception {
		try {
			return new Expression(target, method, arguments).getValue();
		}
		catch (NoSuchMethodException ex) {
			// an exception would only make a wait go on
			throw new AssertionError("The test kit calls a method that is gone", ex);
		}
	}

}
