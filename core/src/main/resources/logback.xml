<configuration>
  <!-- The appender that is not chosen would make logback print its own status. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <variable name="level" value="${agora.log.level:-info}"/>
  <variable name="format" value="${agora.log.format:-text}"/>
  <conversionRule conversionWord="priority" class="dev.agora.core.bootstrap.JournalPriority"/>
  <conversionRule conversionWord="text" class="dev.agora.core.bootstrap.LogText"/>
  <turboFilter class="dev.agora.core.bootstrap.FatalFailureFilter"/>
  <appender name="text" class="dev.agora.core.bootstrap.StandardError">
    <filter class="dev.agora.core.bootstrap.EarlyEntryFilter"/>
    <encoder class="ch.qos.logback.classic.encoder.PatternLayoutEncoder"><pattern>%priority%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0}: %text</pattern></encoder>
  </appender>
  <appender name="json" class="dev.agora.core.bootstrap.StandardError">
    <filter class="dev.agora.core.bootstrap.EarlyEntryFilter"/>
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder"><withFormattedMessage>true</withFormattedMessage></encoder>
  </appender>
  <logger name="dev.agora" level="${level}"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <!-- What it tells of a damaged log, ReplicaCheck says in one line. -->
  <logger name="org.apache.ratis.server.raftlog.segmented" level="OFF"/>
  <!-- IncomingSnapshots tells why a copy of the store has failed, and of a full disk only now and then. -->
  <logger name="org.apache.ratis.server.impl.SnapshotInstallationHandler" level="OFF"/>
  <!-- It recommends an option of the JVM that nobody has to set. -->
  <logger name="org.apache.lucene.internal.vectorization" level="ERROR"/>
  <logger name="io.netty" level="ERROR"/>
  <logger name="org.apache.kafka" level="ERROR"/>
  <root level="WARN"><appender-ref ref="${format}"/></root>
</configuration>
