<configuration>
	<appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{30} %msg%n</pattern>
		</encoder>
	</appender>
	<logger name="io.github.dqlite4j.engine" level="INFO"/>
	<logger name="io.github.dqlite4j.failover" level="INFO"/>
	<logger name="io.github.dqlite4j.transaction" level="INFO"/>
	<logger name="io.github.dqlite4j.upgrade" level="INFO"/>
	<logger name="io.github.dqlite4j.node.internal.engine.EngineNotices" level="INFO"/>
	<root level="WARN">
		<appender-ref ref="CONSOLE"/>
	</root>
</configuration>
