package io.github.dqlite4j.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.TimeZone;

import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Marks tests that set the default time zone, which is put back after each.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(RestoresTimeZone.Extension.class)
public @interface RestoresTimeZone {

	/**
	 * JUnit closes what is in the store of a test when that has ended.
	 */
	final class Extension implements BeforeEachCallback {

		@Override
		public void beforeEach(ExtensionContext context) {
			TimeZone zone = TimeZone.getDefault();
			AutoCloseable restore = () -> TimeZone.setDefault(zone);
			context.getStore(Namespace.create(Extension.class)).put("zone", restore);
		}

	}

}
