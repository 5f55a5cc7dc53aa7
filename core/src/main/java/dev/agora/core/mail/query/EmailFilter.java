package dev.agora.core.mail.query;

import dev.agora.core.mail.objects.EmailUpdate;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.search.Words;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A condition that selects the messages of a query (RFC 8621 §4.4.1). Flags are named as IMAP does, {@code \Seen}. */
public sealed interface EmailFilter {
    /** All conditions hold; true for an empty list. */
    record And(List<EmailFilter> filters) implements EmailFilter {}

    /** One of these holds. */
    record Or(List<EmailFilter> filters) implements EmailFilter {}

    /** None of these holds. */
    record Not(List<EmailFilter> filters) implements EmailFilter {}

    /** The message is in this mailbox. */
    record InMailbox(MailboxId mailbox) implements EmailFilter {}

    /** The message is in a mailbox other than these. */
    record InOther(Set<MailboxId> mailboxes) implements EmailFilter {}

    /** The message was received within a range. */
    record Received(TimeRange range) implements EmailFilter {}

    /** The message's size is at least the lower bound and less than the upper bound. */
    record Size(long least, long below) implements EmailFilter {}

    /** The message has this flag. */
    record HasFlag(String flag) implements EmailFilter {}

    /** Messages of its thread have a flag: all of them, or some. */
    record ThreadHasFlag(String flag, boolean all) implements EmailFilter {}

    /** The message has an attachment. */
    record HasAttachment() implements EmailFilter {}

    /** The message contains these words. */
    record HasWords(Words wanted) implements EmailFilter {}

    /**
     * The message has a header field whose value contains a text, in any case.
     *
     * @param folded the text as a search compares it; empty for any value
     * @param text as the client wrote it, for the search index
     * @param phrases those of a text with blanks or quotes. Any other text, such as an id, is looked for as it is
     */
    record HasHeader(String name, String folded, String text, List<String> phrases) implements EmailFilter {
        /** For a name and a text as the client wrote them. */
        public HasHeader(String name, String text) {
            this(
                    name,
                    LinearText.folded(text),
                    text,
                    text.contains(" ") || text.contains("\"")
                            ? new Words(Words.Field.HEADERS, text).spaced()
                            : List.of());
        }

        /** Whether a decoded value has the text, or all its words and phrases (RFC 8621 §4.4.1). */
        boolean fits(String value) {
            if (LinearText.contains(LinearText.folded(value), folded)) {
                return true;
            }
            if (phrases.isEmpty() || phrases.size() > Words.MOST) {
                return false;
            }
            String terms = Words.spaced(value);
            return phrases.stream().allMatch(phrase -> LinearText.contains(terms, phrase));
        }
    }

    /** Whether the answer of a message depends on others of its thread. */
    default boolean looksAtThreads() {
        return all().anyMatch(ThreadHasFlag.class::isInstance);
    }

    /** Whether a message can begin or cease to fit, once it is there. */
    default boolean isMutable() {
        return all().anyMatch(filter -> filter instanceof ThreadHasFlag
                || filter instanceof HasFlag
                || filter instanceof InMailbox
                || filter instanceof InOther);
    }

    /** Whether a message may have begun or ceased to fit by its changes. */
    default boolean isAffectedBy(EmailUpdate update) {
        return all().anyMatch(filter -> switch (filter) {
            case HasFlag _, ThreadHasFlag _ -> !update.hasSameFlags();
            case InMailbox(var mailbox) -> !update.stayedIn().contains(mailbox);
            case InOther(var mailboxes) -> mailboxes.containsAll(update.stayedIn());
            default -> false;
        });
    }

    /** The words that are looked for, not those that must be absent. */
    default List<Words> words() {
        return all().flatMap(filter -> filter instanceof HasWords(Words wanted) ? Stream.of(wanted) : Stream.empty())
                .toList();
    }

    /** This filter and all within it that are not denied. */
    private Stream<EmailFilter> all() {
        return switch (this) {
            case And(var filters) ->
                Stream.concat(Stream.of(this), filters.stream().flatMap(EmailFilter::all));
            case Or(var filters) ->
                Stream.concat(Stream.of(this), filters.stream().flatMap(EmailFilter::all));
            case Not(var filters) ->
                Stream.concat(
                        Stream.of(this),
                        filters.stream().flatMap(EmailFilter::all).filter(filter -> !(filter instanceof HasWords)));
            default -> Stream.of(this);
        };
    }
}
