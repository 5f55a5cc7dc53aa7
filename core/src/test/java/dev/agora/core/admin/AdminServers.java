package dev.agora.core.admin;

import java.nio.file.Path;
import java.util.Map;

/** Starts admin sockets that keep no trail. */
public final class AdminServers {
    /** Forgets what it is told. */
    public static final AdminTrail NO_TRAIL = (_, _, _, _) -> {};

    private AdminServers() {}

    /** One with plain commands only. */
    public static AdminServer start(Path dataPath, Map<String, AdminHandler> handlers) throws AdminException {
        return start(dataPath, handlers, Map.of());
    }

    /** One that also has commands whose answers are streams. */
    public static AdminServer start(Path dataPath, Map<String, AdminHandler> handlers, Map<String, AdminStream> streams)
            throws AdminException {
        return AdminServer.start(dataPath, new AdminServer.Commands(handlers, streams, Map.of()), NO_TRAIL);
    }
}
