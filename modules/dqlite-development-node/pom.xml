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

	<artifactId>dqlite-development-node</artifactId>
	<name>dqlite-development-node</name>
	<description>A stand-in for a dqlite node where the engine cannot run</description>

	<properties>
		<automatic-module-name>io.github.dqlite4j.development</automatic-module-name>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-jdbc</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.dqlite4j</groupId>
			<artifactId>dqlite-node</artifactId>
		</dependency>
		<dependency>
			<groupId>org.xerial</groupId>
			<artifactId>sqlite-jdbc</artifactId>
		</dependency>
	</dependencies>
</project>
