<?xml version="1.0" encoding="UTF-8"?>
<!-- Connects src/build/build-engine.sh to Maven, whose properties are known here. -->
<project>
	<property name="missing.file" location="${project.build.outputDirectory}/io/github/dqlite4j/native/missing.txt"/>
	<property name="other-platform.file" location="${project.build.directory}/other-platform"/>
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

	<target name="build" depends="bundled, sanitized, without-shell"/>

	<target name="bundled" if="unix">
		<engine kind="${engine.kind}"/>
	</target>

	<target name="sanitized" if="sanitized.directory">
		<engine kind="sanitized"/>
	</target>

	<target name="without-shell" unless="unix">
		<echo file="${missing.file}">It only runs on Linux, and this is ${os.name}. Build in a Linux container.</echo>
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
				<equals arg1="${engine.kind}" arg2="local"/>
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
</project>
