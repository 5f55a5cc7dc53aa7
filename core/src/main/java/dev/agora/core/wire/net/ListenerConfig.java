package dev.agora.core.wire.net;

import dev.agora.core.config.PortSetting;
import dev.agora.core.model.HostPort;

/**
 * The address and TLS mode of a listener.
 *
 * @param name what logs call it, {@code imaps}
 * @param address host and port; port 0 chooses one
 * @param implicitTls whether TLS starts with the connection
 * @param setting key of the setting that names the port, for error texts
 * @param isRequired whether a port that cannot be bound fails the start; otherwise it is a warning
 */
public record ListenerConfig(String name, HostPort address, boolean implicitTls, String setting, boolean isRequired) {
    /** A listener on the port of a setting; required when somebody set the port. */
    public static ListenerConfig of(String name, String host, PortSetting port, boolean implicitTls, String setting) {
        return new ListenerConfig(name, new HostPort(host, port.number()), implicitTls, setting, port.wasSet());
    }
}
