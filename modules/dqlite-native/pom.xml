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

	<artifactId>dqlite-native</artifactId>
	<name>dqlite-native</name>
	<description>The dqlite engine for Linux, as class path resources</description>

	<licenses>
		<license>
			<name>Apache-2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
			<comments>the scripts of the build</comments>
		</license>
		<license>
			<name>LGPL-3.0-only WITH LGPL-3.0-linking-exception</name>
			<url>https://github.com/canonical/dqlite/blob/main/LICENSE</url>
			<comments>dqlite</comments>
		</license>
		<license>
			<name>blessing</name>
			<url>https://www.sqlite.org/copyright.html</url>
			<comments>SQLite, public domain</comments>
		</license>
		<license>
			<name>MIT</name>
			<url>https://github.com/libuv/libuv/blob/v1.x/LICENSE</url>
			<comments>libuv</comments>
		</license>
		<license>
			<name>BSD-2-Clause</name>
			<url>https://github.com/lz4/lz4/blob/dev/lib/LICENSE</url>
			<comments>LZ4</comments>
		</license>
	</licenses>

	<properties>
		<!-- outside of target, so that each machine builds an engine once -->
		<engine.cache>${user.home}/.cache/dqlite4j</engine.cache>
	</properties>

	<build>
		<!-- our changes to the engine, and how it is built: they go into the sources jar, as the LGPL asks -->
		<sourceDirectory>src/build</sourceDirectory>
		<plugins>
			<plugin>
				<!-- besides the jar for both architectures, one for each -->
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<executions>
					<execution>
						<id>linux-x86-64</id>
						<goals>
							<goal>jar</goal>
						</goals>
						<configuration>
							<classifier>linux-x86-64</classifier>
							<excludes>
								<exclude>**/linux-aarch64/**</exclude>
							</excludes>
						</configuration>
					</execution>
					<execution>
						<id>linux-aarch64</id>
						<goals>
							<goal>jar</goal>
						</goals>
						<configuration>
							<classifier>linux-aarch64</classifier>
							<excludes>
								<exclude>**/linux-x86-64/**</exclude>
							</excludes>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>exec-maven-plugin</artifactId>
				<executions>
					<execution>
						<id>build-engine</id>
						<phase>generate-resources</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<executable>sh</executable>
							<arguments>
								<argument>${project.basedir}/src/build/build-engine.sh</argument>
								<argument>${project.build.outputDirectory}</argument>
								<argument>${engine.cache}</argument>
							</arguments>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<id>release</id>
			<build>
				<plugins>
					<plugin>
						<!-- Maven Central asks for Javadoc, also where there is no Java -->
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-jar-plugin</artifactId>
						<executions>
							<execution>
								<id>attach-empty-javadoc</id>
								<goals>
									<goal>jar</goal>
								</goals>
								<configuration>
									<classifier>javadoc</classifier>
									<includes>
										<include>META-INF/*</include>
									</includes>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
