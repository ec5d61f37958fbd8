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
		<!-- build/prepare.bsh changes this for mvn verify -->
		<engine.kind>local</engine.kind>
		<automatic-module-name>io.github.dqlite4j.natives</automatic-module-name>
		<!-- without dqlite-test-support, only Surefire prints the stack trace of a failure -->
		<test.quiet>false</test.quiet>
	</properties>

	<dependencies>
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
		<!-- for the sources jar. That with the classifier engine-source also has the edits and the scripts. -->
		<sourceDirectory>src/main/c</sourceDirectory>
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
								<exclude>**/linux-aarch64*/**</exclude>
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
								<exclude>**/linux-x86-64*/**</exclude>
							</excludes>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<!-- unlike other plugins that run a script, it can put the script's reason into Maven's last message -->
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-antrun-plugin</artifactId>
				<executions>
					<execution>
						<id>build-engine</id>
						<phase>generate-resources</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target>
								<ant antfile="${project.basedir}/engine.xml" target="build"/>
							</target>
						</configuration>
					</execution>
					<execution>
						<!-- in a phase that mvn spring-boot:run does not reach -->
						<id>require-engine</id>
						<phase>process-test-classes</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target>
								<ant antfile="${project.basedir}/engine.xml" target="require"/>
							</target>
						</configuration>
					</execution>
					<execution>
						<id>run-tests-in-c</id>
						<phase>test</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target>
								<ant antfile="${project.basedir}/engine.xml" target="test"/>
							</target>
						</configuration>
					</execution>
					<execution>
						<id>build-other-engines</id>
						<phase>prepare-package</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target>
								<ant antfile="${project.basedir}/engine.xml" target="complete"/>
							</target>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- mvn verify -pl :dqlite-native -Pengine-suite: dqlite's own tests on the edited source; docs/project/engine-build.md -->
			<id>engine-suite</id>
			<properties>
				<!-- a regular expression for the names of the tests to run -->
				<suite.tests>.</suite.tests>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-antrun-plugin</artifactId>
						<executions>
							<execution>
								<id>run-engine-suite</id>
								<phase>integration-test</phase>
								<goals>
									<goal>run</goal>
								</goals>
								<configuration>
									<target>
										<exec executable="sh" failonerror="true">
											<arg file="${project.basedir}/src/test/suite/run-suite.sh"/>
											<arg file="${project.build.directory}/suite"/>
											<arg file="${engine.cache}"/>
											<arg value="${suite.tests}"/>
										</exec>
									</target>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<id>release</id>
			<properties>
				<engine.kind>release</engine.kind>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-antrun-plugin</artifactId>
						<executions>
							<execution>
								<id>license-engine-source</id>
								<phase>prepare-package</phase>
								<goals>
									<goal>run</goal>
								</goals>
								<configuration>
									<target>
										<copy todir="${project.build.directory}/engine-source/META-INF">
											<fileset dir="${maven.multiModuleProjectDirectory}" includes="LICENSE,NOTICE"/>
										</copy>
										<!-- Each file of symbols is a whole engine. -->
										<copy todir="${project.build.directory}/debug-symbols">
											<fileset dir="${project.build.outputDirectory}" includes="META-INF/**,**/*.copyright"/>
										</copy>
									</target>
								</configuration>
							</execution>
							<execution>
								<!-- after package, which writes that file -->
								<id>add-engine-to-sbom</id>
								<phase>verify</phase>
								<goals>
									<goal>run</goal>
								</goals>
								<configuration>
									<target>
										<exec executable="perl" failonerror="true">
											<arg file="${maven.multiModuleProjectDirectory}/build/add-engine-to-sbom.pl"/>
											<arg file="${project.basedir}/src/build/sources.properties"/>
											<arg file="${project.build.directory}/bom.json"/>
										</exec>
									</target>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-jar-plugin</artifactId>
						<executions>
							<execution>
								<!-- all that the libraries were built from, as the LGPL asks -->
								<id>attach-engine-source</id>
								<goals>
									<goal>jar</goal>
								</goals>
								<configuration>
									<classifier>engine-source</classifier>
									<classesDirectory>${project.build.directory}/engine-source</classesDirectory>
								</configuration>
							</execution>
							<execution>
								<id>attach-debug-symbols</id>
								<goals>
									<goal>jar</goal>
								</goals>
								<configuration>
									<classifier>debug-symbols</classifier>
									<classesDirectory>${project.build.directory}/debug-symbols</classesDirectory>
								</configuration>
							</execution>
							<execution>
								<!-- Maven Central asks for Javadoc, also where there is no Java -->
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
