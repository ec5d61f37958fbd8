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

	<artifactId>dqlite-jdbc</artifactId>
	<name>dqlite-jdbc</name>
	<description>JDBC driver for dqlite</description>

	<properties>
		<automatic-module-name>io.github.dqlite4j.jdbc</automatic-module-name>
		<!-- most of the tests wait for timeouts, and nothing else can be built meanwhile -->
		<forkCount>4</forkCount>
	</properties>

	<dependencies>
		<dependency>
			<!-- its classes are packed into this jar, so nobody else needs it -->
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-sql</artifactId>
			<version>${project.version}</version>
			<scope>provided</scope>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.slf4j</groupId>
			<artifactId>slf4j-api</artifactId>
		</dependency>
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
		</dependency>
		<dependency>
			<!-- only for those that run SQLite themselves: the development node, the tool and the check of backups -->
			<groupId>org.xerial</groupId>
			<artifactId>sqlite-jdbc</artifactId>
			<optional>true</optional>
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

	<build>
		<resources>
			<resource>
				<directory>src/main/resources</directory>
				<!-- the version of the driver, from where there is only one -->
				<filtering>true</filtering>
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
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-resources-plugin</artifactId>
				<executions>
					<execution>
						<id>pack-compiler</id>
						<phase>process-resources</phase>
						<goals>
							<goal>copy-resources</goal>
						</goals>
						<configuration>
							<outputDirectory>${project.build.outputDirectory}</outputDirectory>
							<resources>
								<resource>
									<directory>../dqlite-sql/target/classes</directory>
									<includes>
										<include>**/*.class</include>
									</includes>
									<excludes>
										<exclude>**/jdbc/type/package-info.class</exclude>
									</excludes>
								</resource>
							</resources>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>exec-maven-plugin</artifactId>
				<executions>
					<execution>
						<?m2e execute?>
						<id>generate-adapters</id>
						<phase>generate-sources</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<executable>${java.home}/bin/java</executable>
							<arguments>
								<argument>${project.basedir}/src/build/JdbcAdapters.java</argument>
								<argument>${project.build.directory}/generated-sources/adapters</argument>
							</arguments>
							<sourceRoot>${project.build.directory}/generated-sources/adapters</sourceRoot>
						</configuration>
					</execution>
					<execution>
						<?m2e ignore?>
						<id>write-commit</id>
						<phase>generate-resources</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration>
							<executable>${java.home}/bin/java</executable>
							<arguments>
								<argument>-XX:TieredStopAtLevel=1</argument>
								<argument>${project.basedir}/src/build/BuildCommit.java</argument>
								<argument>${project.basedir}/../..</argument>
								<argument>${project.build.outputDirectory}/io/github/dqlite4j/client/internal/commit.txt</argument>
							</arguments>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- longer runs: a thousand rounds of failures in plain text and a thousand by TLS; a minute -->
			<id>soak</id>
			<properties>
				<argLine>-Ddqlite.test.leak-rounds=1000</argLine>
			</properties>
		</profile>
		<profile>
			<id>release</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.codehaus.mojo</groupId>
						<artifactId>build-helper-maven-plugin</artifactId>
						<executions>
							<execution>
								<!-- after the compilation, for the jars of the sources and the Javadoc -->
								<id>document-compiler</id>
								<phase>prepare-package</phase>
								<goals>
									<goal>add-source</goal>
								</goals>
								<configuration>
									<sources>
										<source>../dqlite-sql/src/main/java</source>
									</sources>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-javadoc-plugin</artifactId>
						<configuration>
							<!-- both modules have this package, and Javadoc refuses two descriptions -->
							<sourceFileExcludes combine.children="append">
								<sourceFileExclude>**/jdbc/type/package-info.java</sourceFileExclude>
							</sourceFileExcludes>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
