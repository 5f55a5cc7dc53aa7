package dev.agora.core.mail.query;

import dev.agora.core.model.EmailId;
import dev.agora.core.search.FoundEmails;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Narrows a filter down by the answers of the search index, before a message is read. Pure.
 *
 * @param found for each condition about words, the sets that a message must all be in
 */
record FilterHits(Map<EmailFilter, List<FoundEmails>> found) {
    /** With more candidates than these, a walk along the list soon finds a page of them. */
    private static final int FEW = 1_000;

    /** False when the words of a message rule out that it fits. */
    boolean mayFit(EmailFilter filter, EmailId email) {
        return found.isEmpty()
                || switch (filter) {
                    case EmailFilter.And(var filters) -> filters.stream().allMatch(inner -> mayFit(inner, email));
                    case EmailFilter.Or(var filters) -> filters.stream().anyMatch(inner -> mayFit(inner, email));
                    case EmailFilter condition -> of(condition).allMatch(some -> some.test(email.value()));
                };
    }

    /** The messages with some words that the filter demands in any case, the latest first. Empty without such words, or when very many have them. */
    Optional<List<EmailId>> demanded(EmailFilter filter) {
        return shortest(QueryScope.conditions(filter).flatMap(this::of).map(FoundEmails::latest));
    }

    /** A few messages, in any order, among which are all that fit; also for alternatives such as "from or to". Empty when the words leave more. */
    Optional<List<EmailId>> few(EmailFilter filter) {
        return switch (filter) {
            case EmailFilter.And(var filters) -> shortest(filters.stream().map(this::few));
            case EmailFilter.Or(var filters) -> union(filters);
            case EmailFilter condition -> demanded(condition).filter(ids -> ids.size() <= FEW);
        };
    }

    private Optional<List<EmailId>> union(List<EmailFilter> alternatives) {
        SortedSet<EmailId> all = new TreeSet<>();
        for (EmailFilter alternative : alternatives) {
            Optional<List<EmailId>> some = few(alternative);
            some.ifPresent(all::addAll);
            if (some.isEmpty() || all.size() > FEW) {
                return Optional.empty();
            }
        }
        return Optional.of(List.copyOf(all));
    }

    private static Optional<List<EmailId>> shortest(Stream<Optional<List<EmailId>>> lists) {
        return lists.flatMap(Optional::stream).min(Comparator.comparingInt(List::size));
    }

    private Stream<FoundEmails> of(EmailFilter condition) {
        return found.getOrDefault(condition, List.of()).stream();
    }
}
