<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="Checker">
	<property name="severity" value="error"/>
	<module name="FileLength">
		<property name="fileExtensions" value="java"/>
		<property name="max" value="600"/>
	</module>
	<module name="SuppressionSingleFilter">
		<!-- A facade of JDBC is as long as its interface. -->
		<property name="checks" value="FileLength"/>
		<property name="files" value="Dqlite(ResultSet|Connection|Statement|PreparedStatement|DatabaseMetaData)\.java$"/>
	</module>
	<module name="JavadocPackage"/>
	<module name="RegexpSingleline">
		<property name="id" value="noUnfinishedMarks"/>
		<property name="format" value="\b(TODO|FIXME|XXX)\b"/>
		<property name="message" value="Finish it or file an issue."/>
	</module>
	<module name="SuppressWarningsFilter"/>
	<module name="TreeWalker">
		<module name="SuppressWarningsHolder"/>
		<module name="AvoidStarImport"/>
		<module name="UnusedImports"/>
		<module name="RedundantImport"/>
		<module name="NeedBraces"/>
		<module name="EmptyCatchBlock"/>
		<module name="ModifierOrder"/>
		<module name="FinalClass"/>
		<module name="HideUtilityClassConstructor">
			<property name="ignoreAnnotatedBy" value="SpringBootApplication, AutoConfiguration"/>
		</module>
		<module name="EqualsHashCode"/>
		<module name="StringLiteralEquality"/>
		<module name="FallThrough"/>
		<module name="MissingJavadocType">
			<property name="scope" value="public"/>
		</module>
		<module name="MissingJavadocMethod">
			<property name="scope" value="public"/>
			<property name="allowMissingPropertyJavadoc" value="true"/>
			<property name="allowedAnnotations" value="Override, Bean, Test"/>
		</module>
		<module name="RegexpSinglelineJava">
			<property name="id" value="noSynchronized"/>
			<property name="format" value="\bsynchronized\b"/>
			<property name="ignoreComments" value="true"/>
			<property name="message" value="Use ReentrantLock: a monitor pins virtual threads."/>
		</module>
		<module name="RegexpSinglelineJava">
			<property name="id" value="noConsole"/>
			<property name="format" value="System\.(out|err)\.|\.printStackTrace\(\)"/>
			<property name="ignoreComments" value="true"/>
			<property name="message" value="Use the logger."/>
		</module>
		<module name="RegexpSinglelineJava">
			<property name="id" value="localeFree"/>
			<property name="format" value="\.to(Upper|Lower)Case\(\)"/>
			<property name="ignoreComments" value="true"/>
			<property name="message" value="Name the locale."/>
		</module>
	</module>
</module>
