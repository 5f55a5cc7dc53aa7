package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.bootstrap.terminal.Settings;
import dev.agora.core.config.AgoraConfig;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** {@code config dns}: the records by which mail programs find the servers of a domain (RFC 6186, RFC 8314, RFC 8620 §2.2), for a zone file. */
@Command(
        name = "dns",
        description = "Prints the DNS records by which mail programs find this cluster, for a zone file.")
final class DnsCommand extends Subcommand implements Runnable {
    private static final int SUBMISSIONS_PORT = 465;
    private static final int HTTPS_PORT = 443;

    @Parameters(index = "0", paramLabel = "DOMAIN", description = "Domain of the addresses, as example.org.")
    private String domain = "";

    @Option(
            names = "--host",
            paramLabel = "NAME",
            required = true,
            description = "Name under which clients reach the nodes, as mail.example.org.")
    private String host = "";

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Unmatched
    private List<String> settings = new ArrayList<>();

    @Override
    public void run() {
        AgoraConfig config = Settings.loadToShow(settings, environment());
        int jmap = config.jmap()
                .url()
                .map(url -> url.getPort() < 0 ? HTTPS_PORT : url.getPort())
                .orElse(config.jmap().port().number());
        String web = config.jmap().url().map(URI::getHost).orElse(host);
        ArrayNode records = JsonNodeFactory.instance
                .arrayNode()
                .add(service("_imaps", 0, config.imap().tlsPort().number(), host))
                .add(service("_imap", 10, config.imap().port().number(), host))
                .add(service("_submissions", 0, SUBMISSIONS_PORT, host))
                .add(service("_jmap", 0, jmap, web))
                .add(service("_autodiscover", 0, jmap, web))
                .add(record("autoconfig", "CNAME", absolute(web)));
        print(
                json
                        ? records.toPrettyString() + "\n"
                        : records.valueStream().map(DnsCommand::line).collect(Collectors.joining()));
    }

    private JsonNode service(String name, int priority, int port, String target) {
        return record(name + "._tcp", "SRV", priority + " 1 " + port + " " + absolute(target));
    }

    private JsonNode record(String name, String type, String data) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", name + "." + absolute(domain))
                .put("type", type)
                .put("data", data);
    }

    private static String absolute(String name) {
        return name.endsWith(".") ? name : name + ".";
    }

    private static String line(JsonNode record) {
        return "%-34s %-5s %s%n"
                .formatted(
                        record.path("name").asText(),
                        record.path("type").asText(),
                        record.path("data").asText());
    }
}
