package dev.agora.core.admin.web;

import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.jmap.call.RequestError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** The files of the web interface, which lie beside this class in {@code page}. Read when they are first asked for. Safe for all threads. */
final class WebFiles {
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]+(/[a-z0-9-]+)?\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");
    private static final String POLICY =
            "default-src 'self'; img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'self'";

    /** Files that there are, so it is as bounded as they are. */
    private final Map<String, WebFile> read = new ConcurrentHashMap<>();

    private record WebFile(byte[] plain, byte[] gzip, String tag) {}

    /** Answers with a file. @throws RequestError when there is none of that name */
    void send(HttpExchange exchange) throws RequestError {
        String path = exchange.request().path();
        String name = path.length() <= 1 ? "index.html" : path.substring(1);
        WebFile file = read.get(name);
        if (file == null) {
            file = load(name);
            read.put(name, file);
        }
        Map<String, String> fields = new HashMap<>(Map.of(
                "Content-Type",
                TYPES.get(name.substring(name.lastIndexOf('.') + 1)),
                "Vary",
                "Accept-Encoding",
                "Content-Security-Policy",
                POLICY,
                "Referrer-Policy",
                "no-referrer",
                "X-Content-Type-Options",
                "nosniff",
                "Cache-Control",
                "no-cache",
                "ETag",
                file.tag));
        if (exchange.request().field("If-None-Match").filter(file.tag::equals).isPresent()) {
            exchange.send(304, fields, new byte[0]);
        } else if (exchange.request().field("Accept-Encoding").orElse("").contains("gzip")) {
            fields.put("Content-Encoding", "gzip");
            exchange.send(200, fields, file.gzip);
        } else {
            exchange.send(200, fields, file.plain);
        }
    }

    private static WebFile load(String name) throws RequestError {
        try (InputStream stream =
                NAME.matcher(name).matches() ? WebFiles.class.getResourceAsStream("page/" + name) : null) {
            if (stream == null) {
                throw RequestError.http(404, "there is no page here: the web interface begins at /");
            }
            byte[] bytes = stream.readAllBytes();
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
                gzip.write(bytes);
            }
            return new WebFile(
                    bytes, packed.toByteArray(), "W/\"" + Integer.toHexString(Arrays.hashCode(bytes)) + "\"");
        } catch (IOException unreadable) {
            throw new IllegalStateException("the file " + name + " of the web interface cannot be read", unreadable);
        }
    }
}
