package dev.agora.spi.tck.fault;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.Subscription;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Forwards every call to a sound coordinator. A test overrides the methods that it wants to change. */
public class Forwarding implements Coordinator {
    /** The coordinator that gets the calls. */
    protected final Coordinator sound;

    /** Forwards to {@code sound}. */
    public Forwarding(Coordinator sound) {
        this.sound = sound;
    }

    @Override
    public void start() {
        sound.start();
    }

    @Override
    public CompletionStage<Void> publish(Payload payload) {
        return sound.publish(payload);
    }

    @Override
    public Subscription subscribe(MessageHandler handler) {
        return sound.subscribe(handler);
    }

    @Override
    public CoordinatorCapabilities capabilities() {
        return sound.capabilities();
    }

    @Override
    public CoordinatorHealth health() {
        return sound.health();
    }

    @Override
    public String remark() {
        return sound.remark();
    }

    @Override
    public List<Reading> readings() {
        return sound.readings();
    }

    @Override
    public void close() {
        sound.close();
    }
}
