<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		 xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.github.dqlite4j</groupId>
		<artifactId>dqlite4j</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>

	<artifactId>sample-app</artifactId>
	<name>sample-app</name>
	<description>A small application on an embedded dqlite node</description>

	<properties>
		<excluded.tags>browser</excluded.tags>
		<forkCount>${test.forks}</forkCount>
		<maven.deploy.skip>true</maven.deploy.skip>
		<spring-boot.run.skip>false</spring-boot.run.skip>
		<spring-boot.run.jvmArguments></spring-boot.run.jvmArguments>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-spring-boot-starter</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-versions</artifactId>
		</dependency>
		<dependency>
			<!-- for machines on which the engine does not run; not in the executable jar -->
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-development-node</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-data-jpa</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-flyway</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-validation</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-test-support</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-data-jpa-test</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<!-- packaged before the tests, of which one runs the executable jar beside the others -->
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<configuration>
					<archive>
						<manifestEntries>
							<!-- the engine is native code, about which Java would warn -->
							<Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
						</manifestEntries>
					</archive>
				</configuration>
				<executions>
					<execution>
						<id>default-jar</id>
						<phase>process-classes</phase>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<!-- begins with the packages, because their tests take the longest -->
					<runOrder>reversealphabetical</runOrder>
					<excludedGroups>${excluded.tags}</excludedGroups>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-maven-plugin</artifactId>
				<configuration>
					<workingDirectory>${session.executionRootDirectory}</workingDirectory>
					<jvmArguments>--enable-native-access=ALL-UNNAMED ${spring-boot.run.jvmArguments}</jvmArguments>
				</configuration>
				<executions>
					<execution>
						<phase>process-test-classes</phase>
						<goals>
							<goal>repackage</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- mvn spring-boot:run -Pcluster: three instances on this machine -->
			<id>cluster</id>
			<properties>
				<cluster.directory>cluster-data</cluster.directory>
				<!-- each is the first of three ports -->
				<cluster.web-port>8081</cluster.web-port>
				<cluster.node-port>9081</cluster.node-port>
				<spring-boot.run.main-class>io.github.dqlite4j.sample.launcher.LocalCluster</spring-boot.run.main-class>
				<spring-boot.run.arguments>"${cluster.directory}" "${cluster.web-port}" "${cluster.node-port}"</spring-boot.run.arguments>
			</properties>
		</profile>
		<profile>
			<id>browser</id>
			<properties>
				<excluded.tags>none()</excluded.tags>
			</properties>
		</profile>
		<profile>
			<!-- only the check of the alert rules, which needs promtool -->
			<id>alerts</id>
			<properties>
				<test>AlertRulesCheck</test>
			</properties>
			<dependencies>
				<dependency>
					<groupId>io.micrometer</groupId>
					<artifactId>micrometer-registry-prometheus</artifactId>
					<scope>test</scope>
				</dependency>
			</dependencies>
		</profile>
		<profile>
			<!-- ten rolling restarts, and every leader failure 20 times; about half an hour -->
			<id>soak</id>
			<properties>
				<test.tags>any() | none()</test.tags>
				<argLine>-Ddqlite.test.rolling-restarts=10 -Ddqlite.test.leader-failures=20
					-Ddqlite.test.longest-outage-millis=2000</argLine>
			</properties>
		</profile>
		<profile>
			<!-- runs the tests on H2, to find out whether a failure is caused by the database -->
			<id>h2</id>
			<dependencies>
				<dependency>
					<groupId>com.h2database</groupId>
					<artifactId>h2</artifactId>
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
								<spring.profiles.active>h2</spring.profiles.active>
								<!-- the readiness group includes the cluster, which does not exist on H2 -->
								<management.endpoint.health.validate-group-membership>false</management.endpoint.health.validate-group-membership>
							</systemPropertyVariables>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
