<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%msg%n%ex{short}</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="console"/></root>
  <logger name="io.tallystick" level="INFO"/>
  <!-- Gatling names its runner's logger after our subclass. -->
  <logger name="io.tallystick.gatling.command.Engine" level="WARN"/>
  <!-- It logs an exception and throws it: once is enough. -->
  <logger name="io.gatling.app.Gatling$" level="OFF"/>
</configuration>
