<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		 xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.github.dqlite4j</groupId>
		<artifactId>dqlite4j</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>

	<artifactId>dqlite-spring-boot-starter</artifactId>
	<name>dqlite-spring-boot-starter</name>
	<description>Starter for Spring Boot applications whose database is dqlite</description>

	<properties>
		<automatic-module-name>io.github.dqlite4j.spring.boot.starter</automatic-module-name>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-spring-boot-autoconfigure</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-jdbc</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-node</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-native</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-hibernate</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-flyway</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-liquibase</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-jdbc</artifactId>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-enforcer-plugin</artifactId>
				<executions>
					<execution>
						<id>no-reactive-libraries</id>
						<goals>
							<goal>enforce</goal>
						</goals>
						<configuration>
							<rules>
								<bannedDependencies>
									<message>Only applications that add dqlite-r2dbc get reactive libraries: make the dependency optional.</message>
									<excludes>
										<exclude>io.projectreactor*</exclude>
										<exclude>io.r2dbc</exclude>
										<exclude>org.reactivestreams</exclude>
									</excludes>
								</bannedDependencies>
							</rules>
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
