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

	<artifactId>dqlite-integration-tests</artifactId>
	<name>dqlite-integration-tests</name>
	<description>The driver on the real engine</description>

	<properties>
		<!-- most of the tests wait for nodes, which two can do side by side; those that compare times run alone -->
		<forkCount>2</forkCount>
		<development-node.phase>none</development-node.phase>
		<maven.deploy.skip>true</maven.deploy.skip>
		<sqlline.version>1.12.0</sqlline.version>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-jdbc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-node</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-development-node</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-versions</artifactId>
			<scope>test</scope>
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
			<groupId>com.zaxxer</groupId>
			<artifactId>HikariCP</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>ch.qos.logback</groupId>
			<artifactId>logback-classic</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>sqlline</groupId>
			<artifactId>sqlline</artifactId>
			<version>${sqlline.version}</version>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<!-- the processes and proxies of the tests, for chaos -->
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<executions>
					<execution>
						<id>test-jar</id>
						<goals>
							<goal>test-jar</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<executions>
					<execution>
						<id>default-test</id>
						<configuration>
							<excludedGroups>alone</excludedGroups>
						</configuration>
					</execution>
					<execution>
						<!-- the tests that need one node, once more on the one that stands in for the engine -->
						<id>development-node</id>
						<phase>${development-node.phase}</phase>
						<goals>
							<goal>test</goal>
						</goals>
						<configuration>
							<groups>any() | none()</groups>
							<systemPropertyVariables>
								<dqlite.test.node>development</dqlite.test.node>
							</systemPropertyVariables>
							<includes>
								<include>**/engine/DatabaseCopyTests.java</include>
								<include>**/guard/*Tests.java</include>
								<include>**/jdbc/*Tests.java</include>
								<include>**/transaction/*Tests.java</include>
								<include>**/sequence/*Tests.java</include>
								<include>**/types/*Tests.java</include>
							</includes>
							<excludes>
								<exclude>**/RewrittenBatchTests.java</exclude>
								<!-- compares the driver with itself -->
								<exclude>**/RenamingTests.java</exclude>
								<exclude>**/*RecordTests.java</exclude>
							</excludes>
							<excludedGroups>alone</excludedGroups>
						</configuration>
					</execution>
					<execution>
						<id>alone</id>
						<goals>
							<goal>test</goal>
						</goals>
						<configuration>
							<groups>alone &amp; (${test.tags})</groups>
							<forkCount>1</forkCount>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- also runs the tests on the development node -->
			<id>slow</id>
			<properties>
				<development-node.phase>test</development-node.phase>
			</properties>
		</profile>
		<profile>
			<!-- longer runs: 20,000 writes, every failure of a leader 20 times; about half an hour -->
			<id>soak</id>
			<properties>
				<test.tags>any() | none()</test.tags>
				<development-node.phase>test</development-node.phase>
				<forkCount>1</forkCount>
				<argLine>-Ddqlite.test.rows-per-writer=200 -Ddqlite.test.repetitions=20 -Drounds=3000
					-Ddqlite.test.least-ratio=1 -Ddqlite.test.longest-failover-millis=1000</argLine>
			</properties>
		</profile>
		<profile>
			<id>sanitize</id>
			<properties>
				<skipTests>false</skipTests>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<executions>
							<execution>
								<id>default-test</id>
								<configuration>
									<includes>
										<include>**/engine/*Tests.java</include>
										<include>**/guard/*Tests.java</include>
										<include>**/failover/ClusterIdentityTests.java</include>
										<include>**/failover/TransactionReplayTests.java</include>
										<include>**/functions/CollatedPlanTests.java</include>
										<include>**/functions/FunctionExampleTests.java</include>
										<include>**/functions/SchemaMarkTests.java</include>
										<include>**/functions/SessionClockTests.java</include>
										<include>**/functions/TextFunctionPropertyTests.java</include>
										<include>**/transaction/LeaderLostInTransactionTests.java</include>
										<include>**/transaction/NestedLockTests.java</include>
										<include>**/transaction/OwnedTableTests.java</include>
										<include>**/transaction/*RowLock*Tests.java</include>
										<include>**/transaction/RandomIsolationTests.java</include>
										<include>**/transaction/TableLockTests.java</include>
										<include>**/types/ZeroCharacterTests.java</include>
									</includes>
									<!-- a sanitizer makes these too slow, or changes what they count -->
									<excludedGroups>alone,cost</excludedGroups>
								</configuration>
							</execution>
							<execution>
								<id>alone</id>
								<phase>none</phase>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
