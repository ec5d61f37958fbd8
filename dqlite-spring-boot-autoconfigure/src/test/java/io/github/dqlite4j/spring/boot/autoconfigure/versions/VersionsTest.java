package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.boot.test.context.SpringBootTest;

/**
 * Tests that share one {@link VersionsApplication}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(properties = { "spring.datasource.dqlite.versions.enabled=true",
		"spring.datasource.dqlite.versions.author=Night shift <night@example.com>",
		"spring.flyway.locations=classpath:db/versions", "spring.jpa.hibernate.ddl-auto=validate",
		"spring.jpa.properties.hibernate.cache.region.factory_class=io.github.dqlite4j.spring.boot.autoconfigure.versions.MapRegionFactory",
		"management.endpoints.web.exposure.include=dqliteversions" })
@interface VersionsTest {

}
