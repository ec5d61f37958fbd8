package io.github.dqlite4j.libraries;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.ContextConfiguration;

/**
 * An application on dqlite that uses one library, as if no other were on the class path.
 * It has its own database on a shared node.
 * <p>
 * The property {@value ChosenAutoConfigurations#PROPERTY} lists the packages whose
 * auto-configurations are used, such as {@code quartz}, which is short for
 * {@code org.springframework.boot.quartz}, or {@code org.jobrunr}. Those for JDBC and
 * dqlite are always used. Beans belong into a nested {@code @Configuration}. A test with
 * entities or repositories has its own package.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest
@EnableAutoConfiguration
@ContextConfiguration(initializers = SharedNode.class)
public @interface LibraryTest {

	/**
	 * The properties of the application.
	 * @return the properties, as {@code name=value}
	 */
	@AliasFor(annotation = SpringBootTest.class, attribute = "properties")
	String[] value();

}
