<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		 xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
		 child.project.url.inherit.append.path="false">
	<modelVersion>4.0.0</modelVersion>

	<groupId>io.github.dqlite4j</groupId>
	<artifactId>dqlite4j</artifactId>
	<version>0.1.0-SNAPSHOT</version>
	<packaging>pom</packaging>
	<name>dqlite for Spring</name>
	<description>Highly available SQL for Spring applications with no database server to run</description>
	<url>https://github.com/dqlite4j/dqlite4j</url>

	<licenses>
		<license>
			<name>Apache-2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
		</license>
	</licenses>

	<developers>
		<developer>
			<name>The dqlite4j maintainers</name>
			<organization>dqlite4j</organization>
			<organizationUrl>https://github.com/dqlite4j</organizationUrl>
		</developer>
	</developers>

	<scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false"
		 child.scm.url.inherit.append.path="false">
		<connection>scm:git:https://github.com/dqlite4j/dqlite4j.git</connection>
		<developerConnection>scm:git:ssh://git@github.com/dqlite4j/dqlite4j.git</developerConnection>
		<url>https://github.com/dqlite4j/dqlite4j</url>
	</scm>

	<!-- of those that could be built next, Maven takes the first: the longest way is from the driver to the sample -->
	<modules>
		<module>modules/dqlite-bom</module>
		<module>tests/dqlite-test-support</module>
		<module>modules/dqlite-sql</module>
		<module>modules/dqlite-jdbc</module>
		<module>modules/dqlite-native</module>
		<module>modules/dqlite-node</module>
		<module>modules/dqlite-s3</module>
		<module>modules/dqlite-versions</module>
		<module>modules/dqlite-development-node</module>
		<module>modules/dqlite-hibernate</module>
		<module>modules/dqlite-flyway</module>
		<module>modules/dqlite-liquibase</module>
		<module>modules/dqlite-r2dbc</module>
		<module>dqlite-spring-boot-autoconfigure</module>
		<module>dqlite-spring-boot-starter</module>
		<module>sample-app</module>
		<module>tests/dqlite-integration-tests</module>
		<module>tests/library-tests</module>
		<module>tests/reactive-tests</module>
		<module>modules/dqlite-tool</module>
		<module>tests/compatibility-tests</module>
		<module>tests/oracle</module>
		<module>tests/chaos</module>
		<module>tests/benchmarks</module>
	</modules>

	<properties>
		<maven.compiler.release>17</maven.compiler.release>
		<project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
		<project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
		<!-- modules that are not released set this to true -->
		<maven.deploy.skip>false</maven.deploy.skip>
		<!-- released modules set this; an empty name is left out of the manifest -->
		<automatic-module-name/>
		<spring-boot.run.skip>true</spring-boot.run.skip>
		<!-- the tests that run, as a tag expression of JUnit -->
		<test.tags>!slow &amp; !s3</test.tags>
		<!-- for modules whose tests load frameworks: a second JVM loads them again, which only pays for the slow tests -->
		<test.forks>1</test.forks>
		<!-- TestLogs writes a file for each test class there, and prints the failures in place of Surefire -->
		<test.logs>${project.build.directory}/test-logs/${mojo.executionId}</test.logs>
		<test.quiet>true</test.quiet>
		<!-- the JDK on which the tests run -->
		<test.jdk>${java.home}</test.jdk>
		<!-- choices among the warnings that JDK 17 does not know -->
		<newer-lint/>
		<!-- tests are over before the optimizing compiler pays, verifying classes is a tenth of starting Spring,
			and a small metaspace grows by full collections; profiles replace this by what they need -->
		<argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</argLine>

		<spring-boot.version>4.1.3</spring-boot.version>
		<jna.version>5.19.1</jna.version>
		<aws-sdk.version>2.59.7</aws-sdk.version>
		<picocli.version>4.7.7</picocli.version>
		<jline.version>4.7.1</jline.version>
		<!-- the newest that runs on Java 17 -->
		<jooq.version>3.19.40</jooq.version>
		<db-scheduler.version>16.12.0</db-scheduler.version>
		<jobrunr.version>8.7.0</jobrunr.version>
		<shedlock.version>7.10.1</shedlock.version>
		<archunit.version>1.5.1</archunit.version>
		<!-- the newest that runs on Java 17 -->
		<checkstyle.version>12.3.1</checkstyle.version>
		<spring-javaformat.version>0.0.48</spring-javaformat.version>
		<!-- the newest that runs on Java 17 -->
		<error-prone.version>2.42.0</error-prone.version>
		<!-- later ones refuse their JSpecify mode on JDK 17.0.15 -->
		<nullaway.version>0.12.10</nullaway.version>
	</properties>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>${spring-boot.version}</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
			<dependency>
				<groupId>io.github.dqlite4j</groupId>
				<artifactId>dqlite-bom</artifactId>
				<version>${project.version}</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
			<dependency>
				<groupId>io.github.dqlite4j</groupId>
				<artifactId>dqlite-test-support</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.github.dqlite4j</groupId>
				<artifactId>dqlite-integration-tests</artifactId>
				<version>${project.version}</version>
				<type>test-jar</type>
			</dependency>
			<dependency>
				<groupId>net.java.dev.jna</groupId>
				<artifactId>jna</artifactId>
				<version>${jna.version}</version>
			</dependency>
			<dependency>
				<groupId>info.picocli</groupId>
				<artifactId>picocli</artifactId>
				<version>${picocli.version}</version>
			</dependency>
			<dependency>
				<groupId>org.jline</groupId>
				<artifactId>jline-reader</artifactId>
				<version>${jline.version}</version>
			</dependency>
			<dependency>
				<groupId>org.jline</groupId>
				<artifactId>jline-terminal</artifactId>
				<version>${jline.version}</version>
			</dependency>
			<dependency>
				<groupId>org.jooq</groupId>
				<artifactId>jooq</artifactId>
				<version>${jooq.version}</version>
			</dependency>
			<dependency>
				<groupId>org.jobrunr</groupId>
				<artifactId>jobrunr-spring-boot-4-starter</artifactId>
				<version>${jobrunr.version}</version>
			</dependency>
			<dependency>
				<groupId>com.tngtech.archunit</groupId>
				<artifactId>archunit-junit5</artifactId>
				<version>${archunit.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<resources>
			<resource>
				<directory>src/main/resources</directory>
			</resource>
			<resource>
				<directory>${maven.multiModuleProjectDirectory}</directory>
				<includes>
					<include>LICENSE</include>
					<include>NOTICE</include>
				</includes>
				<targetPath>META-INF</targetPath>
			</resource>
		</resources>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-clean-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-resources-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-jar-plugin</artifactId>
					<version>3.5.1</version>
					<configuration>
						<archive>
							<manifestEntries>
								<Automatic-Module-Name>${automatic-module-name}</Automatic-Module-Name>
							</manifestEntries>
						</archive>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-install-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-deploy-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-antrun-plugin</artifactId>
					<version>3.2.0</version>
				</plugin>
				<plugin>
					<groupId>org.codehaus.mojo</groupId>
					<artifactId>exec-maven-plugin</artifactId>
					<version>3.6.4</version>
				</plugin>
				<plugin>
					<groupId>org.codehaus.mojo</groupId>
					<artifactId>versions-maven-plugin</artifactId>
					<version>2.21.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-compiler-plugin</artifactId>
					<version>3.15.0</version>
					<configuration>
						<parameters>true</parameters>
						<showWarnings>true</showWarnings>
						<compilerArgs>
							<arg>-Xlint:all,-processing,-classfile,-try${newer-lint}</arg>
							<arg>-Werror</arg>
						</compilerArgs>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-surefire-plugin</artifactId>
					<version>3.5.6</version>
					<configuration>
						<trimStackTrace>false</trimStackTrace>
						<groups>${test.tags}</groups>
						<jvm>${maven.multiModuleProjectDirectory}/build/test-jvm/bin/java</jvm>
						<environmentVariables>
							<JAVA_HOME>${test.jdk}</JAVA_HOME>
						</environmentVariables>
						<statelessTestsetInfoReporter>
							<disable>${test.quiet}</disable>
						</statelessTestsetInfoReporter>
						<systemPropertyVariables>
							<dqlite.test.logs>${test.logs}</dqlite.test.logs>
							<liquibase.analytics.enabled>false</liquibase.analytics.enabled>
						</systemPropertyVariables>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-maven-plugin</artifactId>
					<version>${spring-boot.version}</version>
				</plugin>
			</plugins>
		</pluginManagement>
		<plugins>
			<plugin>
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>build-helper-maven-plugin</artifactId>
				<!-- the newest that runs on Maven 3.8.7 -->
				<version>3.6.2</version>
				<executions>
					<execution>
						<id>prepare</id>
						<phase>validate</phase>
						<goals>
							<goal>bsh-property</goal>
						</goals>
						<configuration>
							<source>source(session.getRequest().getMultiModuleProjectDirectory() + "/build/prepare.bsh");</source>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-enforcer-plugin</artifactId>
				<version>3.6.3</version>
				<executions>
					<execution>
						<id>enforce-build-environment</id>
						<goals>
							<goal>enforce</goal>
						</goals>
						<configuration>
							<rules>
								<requireMavenVersion>
									<version>[3.8.7,)</version>
								</requireMavenVersion>
								<requireJavaVersion>
									<version>[17,)</version>
								</requireJavaVersion>
								<banDuplicatePomDependencyVersions/>
								<dependencyConvergence/>
							</rules>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>io.spring.javaformat</groupId>
				<artifactId>spring-javaformat-maven-plugin</artifactId>
				<version>${spring-javaformat.version}</version>
				<executions>
					<execution>
						<phase>validate</phase>
						<goals>
							<goal>validate</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-maven-plugin</artifactId>
				<configuration>
					<!-- only the sample runs, so .mvn/jvm.config hides Maven's warning that this goal is not thread-safe -->
					<skip>${spring-boot.run.skip}</skip>
				</configuration>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<id>newer-lint</id>
			<activation>
				<jdk>[21,)</jdk>
			</activation>
			<properties>
				<!-- dialects of Hibernate and Liquibase are set up by calling their own methods -->
				<newer-lint>,-this-escape</newer-lint>
			</properties>
		</profile>
		<profile>
			<!-- Error Prone uses the compiler's internals (.mvn/jvm.config opens them), so it is left out on JDKs that it does not know -->
			<id>nullaway</id>
			<activation>
				<jdk>[17,26)</jdk>
				<property>
					<name>!nullaway.skip</name>
				</property>
			</activation>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-compiler-plugin</artifactId>
						<executions>
							<execution>
								<id>default-compile</id>
								<configuration>
									<compilerArgs combine.children="append">
										<arg>-XDcompilePolicy=simple</arg>
										<arg>--should-stop=ifError=FLOW</arg>
										<arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.github.dqlite4j -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:CustomContractAnnotations=org.springframework.lang.Contract -XepExcludedPaths:.*/(${old-files})[.]java</arg>
									</compilerArgs>
									<annotationProcessorPaths combine.children="append">
										<path>
											<groupId>com.google.errorprone</groupId>
											<artifactId>error_prone_core</artifactId>
											<version>${error-prone.version}</version>
										</path>
										<path>
											<groupId>com.uber.nullaway</groupId>
											<artifactId>nullaway</artifactId>
											<version>${nullaway.version}</version>
										</path>
									</annotationProcessorPaths>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- mvn validate -Plint: Checkstyle, which .ci/run adds to mvn verify -->
			<id>lint</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-checkstyle-plugin</artifactId>
						<version>3.6.0</version>
						<dependencies>
							<dependency>
								<groupId>com.puppycrawl.tools</groupId>
								<artifactId>checkstyle</artifactId>
								<version>${checkstyle.version}</version>
							</dependency>
						</dependencies>
						<executions>
							<execution>
								<id>checkstyle-validation</id>
								<phase>validate</phase>
								<goals>
									<goal>check</goal>
								</goals>
								<configuration>
									<configLocation>${maven.multiModuleProjectDirectory}/build/checkstyle.xml</configLocation>
									<suppressionsLocation>${maven.multiModuleProjectDirectory}/build/checkstyle-suppressions.xml</suppressionsLocation>
									<propertyExpansion>old-files=${old-files}</propertyExpansion>
									<includeTestSourceDirectory>true</includeTestSourceDirectory>
									<violationSeverity>warning</violationSeverity>
									<consoleOutput>true</consoleOutput>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- mvn verify -Pverbose: tests log to the console instead of files -->
			<id>verbose</id>
			<properties>
				<test.logs/>
				<test.quiet>false</test.quiet>
			</properties>
		</profile>
		<profile>
			<!-- a test that -Dtest names runs whether it is slow or not, unless a later profile chooses the tags -->
			<id>named-tests</id>
			<activation>
				<property>
					<name>test</name>
				</property>
			</activation>
			<properties>
				<test.tags>!s3</test.tags>
			</properties>
		</profile>
		<profile>
			<!-- mvn verify -Pslow: only the tests with this tag, which .ci/run adds to mvn verify -->
			<id>slow</id>
			<properties>
				<test.tags>slow &amp; !s3</test.tags>
				<test.forks>2</test.forks>
			</properties>
		</profile>
		<profile>
			<!-- mvn test -Pboot-4.0, after a build: its classes with the libraries of the oldest supported Boot.
				It runs the quick tests, and the slow ones that are also tagged boot-4.0. -->
			<id>boot-4.0</id>
			<properties>
				<spring-boot.version>4.0.10</spring-boot.version>
				<test>**/dqlite4j/hibernate/**/*Tests, **/dqlite4j/flyway/**/*Tests, **/dqlite4j/liquibase/**/*Tests,
					**/dqlite4j/spring/**/*Tests, **/dqlite4j/reactive/**/*Tests</test>
				<test.tags>(!slow | boot-4.0) &amp; !s3 &amp; !boot-4.1</test.tags>
				<surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
				<enforcer.skip>true</enforcer.skip>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-compiler-plugin</artifactId>
						<configuration>
							<skipMain>true</skipMain>
							<skip>true</skip>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- build/with-s3.sh mvn verify -Ps3: only the tests that need a server for S3 -->
			<id>s3</id>
			<properties>
				<test.tags>s3</test.tags>
			</properties>
		</profile>
		<profile>
			<!-- mvn verify -Pbrowser: only the tests of the sample's page, which need Chromium -->
			<id>browser</id>
			<properties>
				<test.tags>browser</test.tags>
			</properties>
		</profile>
		<profile>
			<!-- mvn verify -pl :chaos -am -Psanitize: the tests of the engine with AddressSanitizer and UBSan; docs/project/engine-build.md -->
			<id>sanitize</id>
			<properties>
				<!-- the modules with such tests set this to false -->
				<skipTests>true</skipTests>
				<test.tags>!cost</test.tags>
				<sanitized.directory>${maven.multiModuleProjectDirectory}/modules/dqlite-native/target/sanitized</sanitized.directory>
				<sanitized.preload>${sanitized.directory}/libasan.so:${sanitized.directory}/libubsan.so</sanitized.preload>
				<sanitized.java>-Ddqlite.library.path=${sanitized.directory}/libdqlite.so.0</sanitized.java>
				<!-- the JVM handles some signals itself, and does not free its memory when it ends -->
				<sanitized.options>log_path=${sanitized.directory}/report:halt_on_error=1:abort_on_error=1:print_stacktrace=1:detect_leaks=0:handle_segv=0:handle_sigbus=0:handle_sigfpe=0</sanitized.options>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<configuration>
							<environmentVariables>
								<LD_PRELOAD>${sanitized.preload}</LD_PRELOAD>
								<JDK_JAVA_OPTIONS>${sanitized.java}</JDK_JAVA_OPTIONS>
								<ASAN_OPTIONS>${sanitized.options}</ASAN_OPTIONS>
								<UBSAN_OPTIONS>${sanitized.options}</UBSAN_OPTIONS>
							</environmentVariables>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- for build/release-bundle.sh: docs/project/releasing.md -->
			<id>release</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-source-plugin</artifactId>
						<version>3.4.0</version>
						<executions>
							<execution>
								<id>attach-sources</id>
								<goals>
									<goal>jar-no-fork</goal>
								</goals>
								<configuration>
									<skipSource>${maven.deploy.skip}</skipSource>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-javadoc-plugin</artifactId>
						<version>3.12.0</version>
						<executions>
							<execution>
								<id>attach-javadoc</id>
								<goals>
									<goal>jar</goal>
								</goals>
								<configuration>
									<skip>${maven.deploy.skip}</skip>
									<!-- the jars name a module, but are built on the class path -->
									<legacyMode>true</legacyMode>
									<doclint>all,-missing</doclint>
									<!-- links would depend on the network -->
									<detectJavaApiLink>false</detectJavaApiLink>
									<detectOfflineLinks>false</detectOfflineLinks>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.cyclonedx</groupId>
						<artifactId>cyclonedx-maven-plugin</artifactId>
						<version>2.9.3</version>
						<executions>
							<execution>
								<id>list-dependencies</id>
								<phase>package</phase>
								<goals>
									<goal>makeBom</goal>
								</goals>
								<configuration>
									<outputFormat>json</outputFormat>
									<projectType>library</projectType>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- mvn verify -pl :chaos -am -DskipTests -Pstatements: docs/project/engine-build.md -->
			<id>statements</id>
			<properties>
				<sanitized.directory>${maven.multiModuleProjectDirectory}/modules/dqlite-native/target/sanitized</sanitized.directory>
			</properties>
		</profile>
	</profiles>
</project>
