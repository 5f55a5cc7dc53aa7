package dev.agora.core.certificate;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Ranks certificates: one from an authority beats a self-signed one, then the later issue date wins. The order is total
 * and needs no clock, so all nodes agree on it (ADR 60). Pure.
 */
public final class CertificateRank {
    private static final Comparator<KeyedChain> ORDER = Comparator.comparing(KeyedChain::hasAuthority)
            .thenComparing(KeyedChain::begins)
            .thenComparing(KeyedChain::ends)
            .thenComparing(KeyedChain::fingerprint);

    private CertificateRank() {}

    /** Whether a file's certificate is better than each stored one that has not expired and has a name in common with it. */
    static boolean isNews(KeyedChain file, List<KeyedChain> stored, Instant now) {
        return stored.stream()
                .filter(other -> now.isBefore(other.ends()))
                .filter(other -> shareName(file, other))
                .allMatch(other -> ORDER.compare(file, other) > 0);
    }

    /** The stored ones, and of several for the same names the best alone: two nodes may have stored their files at the same moment. */
    public static List<KeyedChain> best(List<KeyedChain> stored) {
        return stored.stream()
                .filter(one -> stored.stream().noneMatch(other -> one.covers(other) && replaces(other, one)))
                .toList();
    }

    /** The order in which they are shown, the first to clients that ask for no name. A self-signed one comes last once an authority has signed one of its names. */
    public static List<KeyedChain> placeholdersLast(List<KeyedChain> stored) {
        return stored.stream()
                .sorted(Comparator.comparing(one -> isPlaceholder(one, stored)))
                .toList();
    }

    /** What a node with a file shows: first its certificate, or the stored one that replaces it; then the other valid stored ones. A certificate that is not valid gives way to one for any of its names. */
    public static List<KeyedChain> beside(KeyedChain filed, List<KeyedChain> stored, Instant now) {
        // A chain that still has issuers may have been cut on purpose.
        KeyedChain file = stored.stream()
                .filter(one -> one.lengthens(filed) && filed.lacksIssuers())
                .findFirst()
                .orElse(filed);
        boolean isValid = file.isValid(now);
        List<KeyedChain> others = stored.stream()
                .filter(one -> one.isValid(now) && !one.fingerprint().equals(file.fingerprint()))
                .filter(one -> !(isValid && replaces(file, one)))
                .toList();
        KeyedChain first = others.stream()
                .filter(one -> isValid ? replaces(one, file) : shareName(file, one))
                .max(ORDER)
                .orElse(file);
        return Stream.concat(Stream.of(first), others.stream()).distinct().toList();
    }

    private static boolean isPlaceholder(KeyedChain one, List<KeyedChain> stored) {
        return !one.hasAuthority() && stored.stream().anyMatch(other -> other.hasAuthority() && shareName(one, other));
    }

    private static boolean shareName(KeyedChain one, KeyedChain other) {
        return one.names().stream().anyMatch(other::isFor)
                || other.names().stream().anyMatch(one::isFor);
    }

    private static boolean replaces(KeyedChain better, KeyedChain worse) {
        return better.covers(worse) && ORDER.compare(better, worse) > 0;
    }
}
