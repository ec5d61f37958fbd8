<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="Checker">
	<property name="severity" value="error"/>
	<!-- What the files in old-files.txt are excused from -->
	<module name="SuppressionSingleFilter">
		<property name="id" value="newCode"/>
		<property name="files" value="[\\/](${old-files})\.java$"/>
	</module>
	<module name="SuppressionSingleFilter">
		<property name="id" value="newTests"/>
		<property name="files" value="[\\/](${old-files})\.java$"/>
	</module>
	<module name="SuppressionSingleFilter">
		<!-- public for the neighbouring packages only: documented where the name does not say it -->
		<property name="checks" value="MissingJavadoc(Type|Method)"/>
		<property name="files" value="[\\/](?=dqlite-(node|jdbc|sql).src.main.java.io.github.dqlite4j.(node.(directory|transport|internal.(directory|disk|engine|membership|tls|transport))|client.(net|leader)|jdbc.(internal.(execution|session|transaction)|metadata|sql|type))[\\/])(${old-files})\.java$"/>
	</module>
	<module name="SuppressionSingleFilter">
		<!-- public for the other subjects of their layer: documented where the name does not say it -->
		<property name="checks" value="MissingJavadocMethod"/>
		<property name="files" value="jdbc.internal.(translation|definitions|replay|session|transaction|execution|sequences)[\\/]"/>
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

		<!-- For files that are not in old-files.txt -->
		<module name="CovariantEquals">
			<property name="id" value="newCode"/>
		</module>
		<module name="EmptyStatement">
			<property name="id" value="newCode"/>
		</module>
		<module name="UnusedLocalVariable">
			<property name="id" value="newCode"/>
		</module>
		<module name="MissingDeprecated">
			<property name="id" value="newCode"/>
		</module>
		<module name="InvalidJavadocPosition">
			<property name="id" value="newCode"/>
		</module>
		<!-- JUnit 4, whose tests would not run, and annotations of nullness other than those of JSpecify -->
		<module name="IllegalImport">
			<property name="id" value="newCode"/>
			<property name="regexp" value="true"/>
			<property name="illegalClasses" value="org\.junit\.[A-Z].*, (?!org\.jspecify\.).*\.(Nullable|NonNull|Nonnull)"/>
		</module>
		<module name="MatchXpath">
			<property name="id" value="newCode"/>
			<property name="query" value="//SLIST/EXPR/LITERAL_NEW/IDENT[ends-with(@text, 'Exception') or ends-with(@text, 'Error')]"/>
			<message key="matchxpath.match" value="The exception is not thrown."/>
		</module>
		<module name="MatchXpath">
			<property name="id" value="newCode"/>
			<property name="query" value="//LITERAL_FINALLY//LITERAL_RETURN[not(ancestor::LAMBDA[ancestor::LITERAL_FINALLY])]"/>
			<message key="matchxpath.match" value="A return in finally discards the exception."/>
		</module>
		<module name="RegexpSinglelineJava">
			<property name="id" value="newCode"/>
			<property name="format" value="\.getBytes\(\)|new File(Reader|Writer)\([\w.]+\)|new (InputStreamReader|OutputStreamWriter)\([\w.]+(\(\))?\)"/>
			<property name="ignoreComments" value="true"/>
			<property name="message" value="Name the charset: an option of the JVM can change the default."/>
		</module>
		<module name="MatchXpath">
			<property name="id" value="newTests"/>
			<property name="query" value="//SLIST/EXPR/METHOD_CALL/IDENT[@text = ('assertThat', 'assertThatCode', 'assertThatExceptionOfType')]"/>
			<message key="matchxpath.match" value="This asserts nothing: say what is expected."/>
		</module>
		<module name="RegexpSinglelineJava">
			<property name="id" value="newTests"/>
			<property name="format" value="\b(Thread|[A-Z]+SECONDS|SECONDS)\.sleep\("/>
			<property name="ignoreComments" value="true"/>
			<property name="message" value="Wait for a condition with Awaiting."/>
		</module>
	</module>
</module>
