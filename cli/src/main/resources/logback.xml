<configuration>
  <!-- One line an event, key=value: readable by people, parsed by machines. Quiet when idle. -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>ts=%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} level=%level thread="%thread" logger=%logger{36} msg="%replace(%msg){'"', '\\"'}"%n%rootException{12}</pattern>
    </encoder>
  </appender>
  <logger name="akka" level="ERROR"/>
  <!-- The idle split-brain resolver still downs a node that a peer has quarantined. -->
  <logger name="akka.cluster.sbr" level="WARN"/>
  <logger name="com.datastax" level="ERROR"/>
  <logger name="io.netty.util.concurrent.DefaultPromise.rejectedExecution" level="OFF"/>
  <logger name="io.netty" level="WARN"/>
  <!-- Damaged spreadsheets: whoever reads one is told by an error. -->
  <logger name="org.apache.poi" level="OFF"/>
  <logger name="io.tallystick" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
