<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		 xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.github.dqlite4j</groupId>
		<artifactId>dqlite4j</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>

	<artifactId>dqlite-sql</artifactId>
	<name>dqlite-sql</name>
	<description>Translates the SQL of PostgreSQL for SQLite; part of the jar of dqlite-jdbc</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>org.slf4j</groupId>
			<artifactId>slf4j-api</artifactId>
		</dependency>
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-test-support</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.junit.jupiter</groupId>
			<artifactId>junit-jupiter</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.assertj</groupId>
			<artifactId>assertj-core</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>ch.qos.logback</groupId>
			<artifactId>logback-classic</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.tngtech.archunit</groupId>
			<artifactId>archunit-junit5</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<profiles>
		<profile>
			<!-- mvn test -pl :dqlite-sql -am -Pfuzz: docs/project/tests.md -->
			<id>fuzz</id>
			<properties>
				<fuzz.duration>2m</fuzz.duration>
			</properties>
			<dependencies>
				<dependency>
					<groupId>com.code-intelligence</groupId>
					<artifactId>jazzer-junit</artifactId>
					<version>0.30.0</version>
					<scope>test</scope>
				</dependency>
			</dependencies>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-compiler-plugin</artifactId>
						<executions>
							<execution>
								<id>default-testCompile</id>
								<configuration>
									<compileSourceRoots>
										<root>${project.basedir}/src/test/java</root>
										<root>${project.basedir}/src/fuzz/java</root>
									</compileSourceRoots>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<configuration>
							<test>SqlFuzzer</test>
							<forkCount>1</forkCount>
							<argLine>-Xmx1g</argLine>
							<!-- Jazzer writes its corpus and its findings there -->
							<workingDirectory>${project.build.directory}/fuzz</workingDirectory>
							<environmentVariables>
								<JAZZER_FUZZ>1</JAZZER_FUZZ>
							</environmentVariables>
							<systemPropertyVariables>
								<jazzer.max_duration>${fuzz.duration}</jazzer.max_duration>
								<jazzer.instrument>io.github.dqlite4j.jdbc.**</jazzer.instrument>
								<!-- tracing each comparison of a scanner takes most of the time, and RandomSql knows the keywords -->
								<jazzer.trace>cov</jazzer.trace>
								<jazzer.disabled_hooks>com.code_intelligence.jazzer.runtime.TraceCmpHooks:com.code_intelligence.jazzer.sanitizers.RegexRoadblocks:com.code_intelligence.jazzer.sanitizers.RegexInjection</jazzer.disabled_hooks>
								<junit.jupiter.execution.parallel.enabled>false</junit.jupiter.execution.parallel.enabled>
								<!-- the limit is for Jazzer and one text; JUnit would apply it to the whole run -->
								<junit.jupiter.execution.timeout.mode>disabled</junit.jupiter.execution.timeout.mode>
								<junit.jupiter.execution.timeout.default>30s</junit.jupiter.execution.timeout.default>
							</systemPropertyVariables>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
