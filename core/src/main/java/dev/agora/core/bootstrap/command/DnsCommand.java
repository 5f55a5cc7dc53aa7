package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.Settings;
import dev.agora.core.config.AgoraConfig;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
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

    @Unmatched
    private List<String> settings = new ArrayList<>();

    @Override
    public void run() {
        AgoraConfig config = Settings.load(settings, environment());
        int jmap = config.jmap()
                .url()
                .map(url -> url.getPort() < 0 ? HTTPS_PORT : url.getPort())
                .orElse(config.jmap().port().number());
        String web = config.jmap().url().map(URI::getHost).orElse(host);
        service("_imaps", 0, config.imap().tlsPort().number(), host);
        service("_imap", 10, config.imap().port().number(), host);
        service("_submissions", 0, SUBMISSIONS_PORT, host);
        service("_jmap", 0, jmap, web);
        service("_autodiscover", 0, jmap, web);
        print("%-34s CNAME %s.%n".formatted("autoconfig." + domain + ".", web));
    }

    private void service(String name, int priority, int port, String target) {
        print("%-34s SRV   %d 1 %d %s.%n".formatted(name + "._tcp." + domain + ".", priority, port, target));
    }
}
