<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
		"https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
	<suppress files="[\\/]src[\\/]test[\\/]" checks="MissingJavadoc(Type|Method)|JavadocPackage"/>
	<suppress files="[\\/]target[\\/]" checks=".*"/>
	<suppress files="[\\/]src[\\/]test[\\/].*Main\.java$" id="noConsole"/>
	<suppress files="[\\/]src[\\/]main[\\/]" id="newTests"/>
</suppressions>
