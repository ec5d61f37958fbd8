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

	<artifactId>chaos</artifactId>
	<name>chaos</name>
	<description>Looks for lost, doubled and wrong data while nodes fail</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
		<chaos.minutes>60</chaos.minutes>
		<chaos.args/>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-jdbc</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-versions</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-node</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-test-support</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-integration-tests</artifactId>
			<type>test-jar</type>
		</dependency>
		<dependency>
			<groupId>com.zaxxer</groupId>
			<artifactId>HikariCP</artifactId>
		</dependency>
		<dependency>
			<groupId>ch.qos.logback</groupId>
			<artifactId>logback-classic</artifactId>
			<scope>runtime</scope>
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
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<systemPropertyVariables>
						<logback.configurationFile>logback-chaos.xml</logback.configurationFile>
					</systemPropertyVariables>
				</configuration>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- mvn verify -pl :chaos -am -DskipTests -Pchaos -Dchaos.minutes=60: docs/reliability.md -->
			<id>chaos</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.codehaus.mojo</groupId>
						<artifactId>exec-maven-plugin</artifactId>
						<executions>
							<execution>
								<id>run-chaos</id>
								<phase>verify</phase>
								<goals>
									<goal>exec</goal>
								</goals>
								<configuration>
									<executable>java</executable>
									<commandlineArgs>-Dlogback.configurationFile=logback-chaos.xml -cp %classpath io.github.dqlite4j.chaos.ChaosMain --minutes ${chaos.minutes} --directory ${project.build.directory}/chaos ${chaos.args}</commandlineArgs>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<id>sanitize</id>
			<properties>
				<skipTests>false</skipTests>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.codehaus.mojo</groupId>
						<artifactId>exec-maven-plugin</artifactId>
						<configuration>
							<environmentVariables>
								<LD_PRELOAD>${sanitized.preload}</LD_PRELOAD>
								<JDK_JAVA_OPTIONS>${sanitized.java}</JDK_JAVA_OPTIONS>
								<ASAN_OPTIONS>${sanitized.options}</ASAN_OPTIONS>
								<UBSAN_OPTIONS>${sanitized.options}</UBSAN_OPTIONS>
							</environmentVariables>
						</configuration>
					</plugin>
					<plugin>
						<!-- a process that was about to end anyway fails no test -->
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-antrun-plugin</artifactId>
						<executions>
							<execution>
								<id>no-sanitizer-reports</id>
								<phase>verify</phase>
								<goals>
									<goal>run</goal>
								</goals>
								<configuration>
									<target>
										<pathconvert property="reports" pathsep=" " setonempty="false">
											<fileset dir="${sanitized.directory}" includes="report.*"/>
										</pathconvert>
										<fail if="reports" message="A sanitizer has found a fault of the engine: ${reports}"/>
									</target>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
