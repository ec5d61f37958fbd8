<?xml version="1.0" encoding="UTF-8"?>
<!-- Connects src/build/build-engine.sh to Maven, whose properties are known here. -->
<project>
	<property name="missing.file" location="${project.build.outputDirectory}/io/github/dqlite4j/native/missing.txt"/>
	<property name="other-platform.file" location="${project.build.directory}/other-platform"/>
	<property name="lacking.file" location="${project.build.directory}/lacking.txt"/>
	<condition property="unix">
		<os family="unix"/>
	</condition>

	<macrodef name="engine">
		<attribute name="kind"/>
		<sequential>
			<local name="status"/>
			<local name="reason"/>
			<exec executable="sh" resultproperty="status" errorproperty="reason">
				<arg file="${basedir}/src/build/build-engine.sh"/>
				<arg value="@{kind}"/>
				<arg file="${project.build.directory}"/>
				<arg file="${engine.cache}"/>
			</exec>
			<fail message="${reason}">
				<condition>
					<isfailure code="${status}"/>
				</condition>
			</fail>
		</sequential>
	</macrodef>

	<macrodef name="tests-in-c">
		<attribute name="build"/>
		<sequential>
			<exec executable="sh" failonerror="true">
				<arg file="${basedir}/src/test/c/run-tests.sh"/>
				<arg value="@{build}"/>
				<arg file="${project.build.directory}/c-tests-@{build}"/>
				<arg file="${engine.cache}"/>
			</exec>
		</sequential>
	</macrodef>

	<target name="build" depends="bundled, sanitized, without-shell"/>

	<target name="bundled" if="unix">
		<condition property="first.kind" value="release" else="own">
			<equals arg1="${engine.kind}" arg2="release"/>
		</condition>
		<engine kind="${first.kind}"/>
	</target>

	<target name="sanitized" if="sanitized.directory">
		<engine kind="sanitized"/>
	</target>

	<target name="without-shell" unless="unix">
		<echo file="${missing.file}">It only runs on Linux, and this is ${os.name}. Build in a Linux container.</echo>
		<echo file="${lacking.file}">  any machine, not even a Linux server: The engine can't be built on ${os.name}.${line.separator}</echo>
		<touch file="${other-platform.file}"/>
	</target>

	<!-- A jar without an engine is only made on request, or without tests on a platform where the engine does not run. -->
	<target name="require">
		<loadfile property="missing" srcFile="${missing.file}" failonerror="false" quiet="true">
			<filterchain>
				<striplinebreaks/>
			</filterchain>
		</loadfile>
		<condition property="optional">
			<and>
				<not>
					<equals arg1="${engine.kind}" arg2="release"/>
				</not>
				<or>
					<istrue value="${engine.optional}"/>
					<and>
						<istrue value="${skipTests}"/>
						<available file="${other-platform.file}"/>
					</and>
				</or>
			</and>
		</condition>
		<fail if="missing" unless="optional"
			  message="The engine can't be built. ${missing} To build jars for the development node alone, add -DskipTests -Dengine.optional."/>
	</target>

	<!-- Like Surefire's tests, unless -Dtest names some of those -->
	<target name="test">
		<condition property="tests-in-c">
			<not>
				<or>
					<istrue value="${skipTests}"/>
					<istrue value="${maven.test.skip}"/>
					<isset property="test"/>
					<available file="${missing.file}"/>
				</or>
			</not>
		</condition>
		<antcall target="tests-in-c"/>
	</target>

	<target name="tests-in-c" if="tests-in-c">
		<tests-in-c build="plain"/>
		<tests-in-c build="node"/>
	</target>

	<!-- A jar may be deployed anywhere. So it gets all engines that this machine can build, and a warning names the rest. -->
	<target name="complete" depends="other-platforms, read-lacking" if="lacking">
		<property name="tasks" location="${project.build.directory}/ant-tasks"/>
		<mkdir dir="${tasks}"/>
		<javac srcdir="${basedir}/src/maven" destdir="${tasks}" release="25" includeantruntime="false"/>
		<taskdef name="closing-warning" classname="io.github.dqlite4j.natives.ClosingWarning" classpath="${tasks}"/>
		<loadresource property="warning">
			<concat>The jars of this build can't start a dqlite node on:
${lacking}On Debian, mvn install builds the engines for all platforms. Elsewhere, run this in the root of the project:
  docker run --rm -v "$${PWD}:/project:ro" -v "$${HOME}/.m2:/root/.m2" debian:13 sh /project/build/install-in-container.sh</concat>
		</loadresource>
		<!-- also now, because the Maven of an IDE or a daemon does not exit -->
		<echo level="warning" message="${warning}"/>
		<closing-warning text="${warning}"/>
	</target>

	<target name="other-platforms" if="unix">
		<engine kind="${engine.kind}"/>
	</target>

	<target name="read-lacking">
		<loadfile property="lacking" srcFile="${lacking.file}" failonerror="false" quiet="true"/>
	</target>
</project>
