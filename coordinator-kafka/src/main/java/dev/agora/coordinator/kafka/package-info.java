/**
 * The coordinator over Apache Kafka and compatible brokers. {@link dev.agora.spi.support.LinkedCoordinator} calls
 * {@link dev.agora.coordinator.kafka.KafkaDialler}, whose links own the clients; read these two first.
 */
@NullMarked
package dev.agora.coordinator.kafka;

import org.jspecify.annotations.NullMarked;
