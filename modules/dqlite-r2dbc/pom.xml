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

	<artifactId>dqlite-r2dbc</artifactId>
	<name>dqlite-r2dbc</name>
	<description>R2DBC driver for dqlite, on top of the JDBC driver</description>

	<properties>
		<automatic-module-name>io.github.dqlite4j.r2dbc</automatic-module-name>
		<!-- Boot does not manage these -->
		<r2dbc-spi-test.version>1.0.0.RELEASE</r2dbc-spi-test.version>
		<blockhound.version>1.0.13.RELEASE</blockhound.version>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-jdbc</artifactId>
		</dependency>
		<dependency>
			<groupId>io.r2dbc</groupId>
			<artifactId>r2dbc-spi</artifactId>
		</dependency>
		<dependency>
			<groupId>io.projectreactor</groupId>
			<artifactId>reactor-core</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework</groupId>
			<artifactId>spring-r2dbc</artifactId>
			<optional>true</optional>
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
			<artifactId>dqlite-test-support</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.r2dbc</groupId>
			<artifactId>r2dbc-spi-test</artifactId>
			<version>${r2dbc-spi-test.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.r2dbc</groupId>
			<artifactId>r2dbc-pool</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.projectreactor</groupId>
			<artifactId>reactor-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.projectreactor.tools</groupId>
			<artifactId>blockhound</artifactId>
			<version>${blockhound.version}</version>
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
	</dependencies>
</project>
