<configuration>
	<appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{30} %msg%n</pattern>
		</encoder>
	</appender>
	<logger name="io.github.dqlite4j.chaos" level="INFO"/>
	<logger name="io.github.dqlite4j.engine" level="INFO"/>
	<!-- logs every broken connection, of which there are many -->
	<logger name="com.zaxxer.hikari" level="ERROR"/>
	<root level="WARN">
		<appender-ref ref="CONSOLE"/>
	</root>
</configuration>
