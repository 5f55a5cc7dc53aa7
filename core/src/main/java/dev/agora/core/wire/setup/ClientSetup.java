package dev.agora.core.wire.setup;

import dev.agora.core.model.LinearText;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpService;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers mail programs that look for the settings of an address: Thunderbird's autoconfig (version 1.1) and Outlook's autodiscover (POX). Anybody may ask,
 * and learns nothing of accounts. All other requests go on to the service behind. Safe for all threads.
 *
 * @param host the name that clients are told; when empty, the one at which they ask
 * @param imapsPort port of IMAP with TLS from the first byte
 * @param behind serves all other requests
 */
public record ClientSetup(Optional<URI> host, int imapsPort, HttpService behind) implements HttpService {
    /** Where the MTA takes mail of users (RFC 8314 §3.3). */
    private static final int SUBMISSIONS_PORT = 465;

    private static final int MOST_OCTETS = 4 * 1024;
    private static final int LONGEST_ADDRESS = 320;
    private static final Pattern BLANK = Pattern.compile("\\{([A-Z]+)}");
    private static final Pattern ADDRESS = Pattern.compile("<EMailAddress>\\s*([^<\\s]{1,320})\\s*</EMailAddress>");

    private static final String AUTOCONFIG = """
            <?xml version="1.0" encoding="UTF-8"?>
            <clientConfig version="1.1">
              <emailProvider id="{DOMAIN}">
                <domain>{DOMAIN}</domain>
                <displayName>{DOMAIN}</displayName>
                <incomingServer type="imap">
                  <hostname>{HOST}</hostname>
                  <port>{IMAPS}</port>
                  <socketType>SSL</socketType>
                  <authentication>password-cleartext</authentication>
                  <username>%EMAILADDRESS%</username>
                </incomingServer>
                <outgoingServer type="smtp">
                  <hostname>{HOST}</hostname>
                  <port>{SUBMISSIONS}</port>
                  <socketType>SSL</socketType>
                  <authentication>password-cleartext</authentication>
                  <username>%EMAILADDRESS%</username>
                </outgoingServer>
              </emailProvider>
            </clientConfig>
            """;
    private static final String AUTODISCOVER = """
            <?xml version="1.0" encoding="UTF-8"?>
            <Autodiscover xmlns="http://schemas.microsoft.com/exchange/autodiscover/responseschema/2006">
              <Response xmlns="http://schemas.microsoft.com/exchange/autodiscover/outlook/responseschema/2006a">
                <Account>
                  <AccountType>email</AccountType>
                  <Action>settings</Action>
                  <Protocol>
                    <Type>IMAP</Type>
                    <Server>{HOST}</Server>
                    <Port>{IMAPS}</Port>
                    <LoginName>{ADDRESS}</LoginName>
                    <DomainRequired>off</DomainRequired>
                    <SPA>off</SPA>
                    <SSL>on</SSL>
                    <AuthRequired>on</AuthRequired>
                  </Protocol>
                  <Protocol>
                    <Type>SMTP</Type>
                    <Server>{HOST}</Server>
                    <Port>{SUBMISSIONS}</Port>
                    <LoginName>{ADDRESS}</LoginName>
                    <DomainRequired>off</DomainRequired>
                    <SPA>off</SPA>
                    <SSL>on</SSL>
                    <AuthRequired>on</AuthRequired>
                    <UsePOPAuth>off</UsePOPAuth>
                    <SMTPLast>off</SMTPLast>
                  </Protocol>
                </Account>
              </Response>
            </Autodiscover>
            """;

    @Override
    public HttpBody begin(HttpExchange exchange) {
        return switch (LinearText.lower(exchange.request().path())) {
            case "/.well-known/autoconfig/mail/config-v1.1.xml", "/mail/config-v1.1.xml" -> {
                answer(exchange, AUTOCONFIG, exchange.request().parameter("emailaddress"));
                yield HttpBody.IGNORED;
            }
            case "/autodiscover/autodiscover.xml" -> new Question(exchange);
            default -> behind.begin(exchange);
        };
    }

    @Override
    public void listens(int port) {
        behind.listens(port);
    }

    private void answer(HttpExchange exchange, String form, String address) {
        String asked = exchange.request().field("Host").orElse("localhost").replaceFirst(":[0-9]*$", "");
        String name = host.map(URI::getHost).orElse(asked);
        String domain = address.contains("@") ? address.substring(address.lastIndexOf('@') + 1) : name;
        Map<String, String> values = Map.of(
                "SUBMISSIONS", Integer.toString(SUBMISSIONS_PORT),
                "IMAPS", Integer.toString(imapsPort),
                "DOMAIN", escaped(domain),
                "HOST", escaped(name),
                "ADDRESS", escaped(address));
        String text = BLANK.matcher(form)
                .replaceAll(blank -> Matcher.quoteReplacement(values.getOrDefault(blank.group(1), "")));
        exchange.send(200, Map.of("Content-Type", "text/xml; charset=utf-8"), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Cut to the longest address: a stranger's text stands five times in the answer, and may grow sixfold. */
    private static String escaped(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_ADDRESS))
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    /** Of the signs that XML has entities for, addresses have these two. */
    private static String unescaped(String address) {
        return address.replace("&apos;", "'").replace("&amp;", "&");
    }

    /** Reads Outlook's XML request, of which only the address matters. Confined to its connection. */
    private final class Question implements HttpBody {
        private final HttpExchange exchange;
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();

        Question(HttpExchange exchange) {
            this.exchange = exchange;
        }

        @Override
        public void data(ByteBuffer piece) {
            byte[] bytes = new byte[Math.min(piece.remaining(), MOST_OCTETS - body.size())];
            piece.get(bytes);
            body.writeBytes(bytes);
        }

        @Override
        public void end() {
            Matcher address = ADDRESS.matcher(body.toString(StandardCharsets.UTF_8));
            answer(exchange, AUTODISCOVER, address.find() ? unescaped(address.group(1)) : "");
        }
    }
}
