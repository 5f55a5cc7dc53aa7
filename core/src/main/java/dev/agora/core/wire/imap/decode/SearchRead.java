package dev.agora.core.wire.imap.decode;

import dev.agora.core.model.LinearText;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MessageSet;
import dev.agora.core.wire.imap.command.Page;
import dev.agora.core.wire.imap.command.SearchKey;
import dev.agora.core.wire.imap.command.SearchKey.Date.Of;
import dev.agora.core.wire.imap.command.SearchKey.Date.Relation;
import dev.agora.core.wire.imap.command.SearchReturn;
import dev.agora.core.wire.imap.command.SequenceSet;
import dev.agora.core.wire.imap.command.SortKey;
import dev.agora.core.wire.imap.command.ThreadAlgorithm;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the arguments of SEARCH (RFC 9051 §9 search, search-key; RFC 3501 §9). */
final class SearchRead {
    /** Levels of NOT, OR and parentheses. It bounds the stack, and a search keeps a set of messages for each level. */
    private static final int DEEPEST = 32;

    private static final int SECOND_OPERAND = -1;
    private static final int MOST_KEYS = 1024;
    private static final String BAD_CHARSET = "[BADCHARSET (US-ASCII UTF-8)] Charset not supported";

    private final Tokens tokens;
    private Charset charset = StandardCharsets.UTF_8;
    private Optional<Page> page = Optional.empty();
    private int keys;

    private SearchRead(Tokens tokens) {
        this.tokens = tokens;
    }

    static ImapCommand search(String tag, boolean uid, Tokens tokens) throws BadSyntax {
        return new SearchRead(tokens).search(tag, uid);
    }

    private ImapCommand search(String tag, boolean uid) throws BadSyntax {
        Set<SearchReturn> returns = EnumSet.noneOf(SearchReturn.class);
        boolean extended = false;
        String word = startsWithLetter() ? tokens.word() : "";
        if (word.equals("RETURN")) {
            extended = true;
            tokens.space();
            returns.addAll(tokens.list(this::returned));
            if (returns.contains(SearchReturn.PARTIAL) && returns.contains(SearchReturn.ALL)) {
                throw new BadSyntax("Either PARTIAL or ALL, not both");
            }
            if (returns.isEmpty()) {
                returns.add(SearchReturn.ALL);
            }
            tokens.space();
            word = startsWithLetter() ? tokens.word() : "";
        }
        tokens.putAtStake(returns.contains(SearchReturn.SAVE) ? Stake.SAVED_RESULT : Stake.NOTHING);
        if (word.equals("CHARSET")) {
            tokens.space();
            charset();
            tokens.space();
            word = "";
        }
        return new ImapCommand.Search(tag, uid, returns, extended, page, keys(word));
    }

    /** All keys to the end; {@code word} is the first one's name when it was read already. */
    private SearchKey keys(String word) throws BadSyntax {
        List<SearchKey> all = new ArrayList<>();
        all.add(word.isEmpty() ? key(0) : named(word, 0));
        while (tokens.skip(' ') && (tokens.peek() >= 0 || tokens.isLiteral())) {
            all.add(key(0));
        }
        if (exceed(all, DEEPEST)) {
            throw tooLarge();
        }
        return all.size() == 1 ? all.getFirst() : new SearchKey.And(all);
    }

    private static boolean exceed(List<SearchKey> keys, int levels) {
        return levels < 0
                || keys.stream().anyMatch(key -> switch (key) {
                    case SearchKey.And and -> exceed(and.keys(), levels - 1);
                    case SearchKey.Or or -> exceed(or.keys(), levels - 1);
                    case SearchKey.Not not -> exceed(List.of(not.key()), levels - 1);
                    default -> false;
                });
    }

    /** RFC 5256 §5: the order, the charset, and what SEARCH takes. */
    static ImapCommand sort(String tag, boolean uid, Tokens tokens) throws BadSyntax {
        List<SortKey> order = tokens.list(() -> sortKey(tokens));
        if (order.isEmpty()) {
            throw new BadSyntax("SORT names nothing to sort by");
        }
        tokens.space();
        return new ImapCommand.Sort(tag, uid, order, new SearchRead(tokens).keysBehindCharset());
    }

    private static SortKey sortKey(Tokens tokens) throws BadSyntax {
        String word = tokens.word();
        boolean reverse = word.equals("REVERSE");
        if (reverse) {
            tokens.space();
            word = tokens.word();
        }
        return new SortKey(
                Tokens.oneOf(SortKey.Field.values(), Enum::name, word)
                        .orElseThrow(() -> new BadSyntax("Unknown sort key")),
                reverse);
    }

    static ImapCommand thread(String tag, boolean uid, Tokens tokens) throws BadSyntax {
        ThreadAlgorithm algorithm = Tokens.oneOf(ThreadAlgorithm.values(), Enum::name, tokens.word())
                .orElseThrow(() -> new BadSyntax("Unknown threading algorithm"));
        tokens.space();
        return new ImapCommand.Threads(tag, uid, algorithm, new SearchRead(tokens).keysBehindCharset());
    }

    private SearchKey keysBehindCharset() throws BadSyntax {
        charset();
        tokens.space();
        return keys("");
    }

    private boolean startsWithLetter() {
        return Character.isLetter(tokens.peek());
    }

    private SearchReturn returned() throws BadSyntax {
        SearchReturn option = Tokens.oneOf(SearchReturn.values(), Enum::name, tokens.word())
                .orElseThrow(() -> new BadSyntax("Unknown SEARCH return option"));
        if (option == SearchReturn.PARTIAL) {
            tokens.space();
            page = Optional.of(tokens.page());
        }
        return option;
    }

    private void charset() throws BadSyntax {
        String name = LinearText.upper(tokens.octets());
        try {
            if (!Charset.isSupported(name)) {
                throw BadSyntax.refusal(BAD_CHARSET);
            }
            charset = Charset.forName(name);
        } catch (IllegalCharsetNameException illegal) {
            throw BadSyntax.refusal(BAD_CHARSET);
        }
    }

    private static BadSyntax tooLarge() {
        return new BadSyntax("SEARCH takes at most " + MOST_KEYS + " keys, " + DEEPEST + " deep");
    }

    private void count(int depth) throws BadSyntax {
        if (depth > DEEPEST || ++keys > MOST_KEYS) {
            throw tooLarge();
        }
    }

    private SearchKey key(int depth) throws BadSyntax {
        count(depth);
        int next = tokens.peek();
        if (next == '(') {
            List<SearchKey> all = tokens.list(() -> key(depth + 1));
            if (all.isEmpty()) {
                throw new BadSyntax("No search key in parentheses");
            }
            return all.size() == 1 ? all.getFirst() : new SearchKey.And(all);
        }
        if (next == '*' || Character.isDigit(next)) {
            return new SearchKey.Numbers(tokens.sequenceSet());
        }
        return tokens.skip('$') ? new SearchKey.SavedResult() : named(tokens.word(), depth);
    }

    private SearchKey named(String word, int depth) throws BadSyntax {
        return switch (word) {
            case "ALL", "SAVEDATESUPPORTED" -> new SearchKey.All();
            case "ANSWERED", "DELETED", "DRAFT", "FLAGGED", "SEEN" -> has(word);
            case "UNANSWERED", "UNDELETED", "UNDRAFT", "UNFLAGGED", "UNSEEN" ->
                new SearchKey.Not(has(word.substring(2)));
            case "NEW" -> new SearchKey.And(List.of(new SearchKey.Recent(), new SearchKey.Not(has("SEEN"))));
            case "OLD" -> new SearchKey.Not(new SearchKey.Recent());
            case "RECENT" -> new SearchKey.Recent();
            default -> {
                tokens.space();
                yield argued(word, depth);
            }
        };
    }

    private static SearchKey has(String word) {
        return new SearchKey.Flag("\\" + word.charAt(0) + LinearText.lower(word.substring(1)));
    }

    private SearchKey argued(String word, int depth) throws BadSyntax {
        return switch (word) {
            case "NOT" -> new SearchKey.Not(key(depth + 1));
            case "OR" -> or(depth);
            case "KEYWORD" -> keyword();
            case "UNKEYWORD" -> new SearchKey.Not(keyword());
            case "UID" -> uids();
            case "BCC", "CC", "FROM", "SUBJECT", "TO" -> new SearchKey.Header(word, text());
            case "HEADER" -> header();
            case "BODY" -> new SearchKey.Body(text());
            case "TEXT" -> new SearchKey.Text(text());
            case "LARGER" -> new SearchKey.Larger(tokens.number(Long.MAX_VALUE));
            case "SMALLER" -> new SearchKey.Smaller(tokens.number(Long.MAX_VALUE));
            case "OLDER" -> new SearchKey.Older(tokens.number());
            case "YOUNGER" -> new SearchKey.Younger(tokens.number());
            case "MODSEQ" -> modSeq();
            case "EMAILID" -> new SearchKey.EmailIdentity(tokens.text());
            case "THREADID" -> new SearchKey.ThreadIdentity(tokens.text());
            default -> dated(word);
        };
    }

    private SearchKey dated(String word) throws BadSyntax {
        Of of = word.startsWith("SENT") ? Of.SENT : word.startsWith("SAVED") ? Of.SAVED : Of.INTERNAL;
        String relation = of == Of.INTERNAL ? word : word.substring(of.name().length());
        Relation known = Tokens.oneOf(Relation.values(), Enum::name, relation)
                .orElseThrow(() ->
                        new BadSyntax("Unknown search key " + word.substring(0, Math.min(word.length(), 40))));
        return new SearchKey.Date(of, known, Dates.date(tokens));
    }

    /** Reads a whole chain as one level, without recursion: OR has two operands, so clients write a list as {@code OR a (OR b (OR c d))}. */
    private SearchKey or(int depth) throws BadSyntax {
        List<SearchKey> any = new ArrayList<>();
        // What is still to come: a second operand, or the end of a parenthesis that began at this index of the list.
        Deque<Integer> open = new ArrayDeque<>(List.of(SECOND_OPERAND));
        while (true) {
            while (tokens.skip('(')) {
                count(depth);
                open.push(any.size());
            }
            String word = startsWithLetter() ? tokens.word() : "";
            if (!word.isEmpty()) {
                count(depth + 1);
            }
            if (word.equals("OR")) {
                open.push(SECOND_OPERAND);
            } else {
                any.add(word.isEmpty() ? key(depth + 1) : named(word, depth + 1));
                while (!open.isEmpty() && open.peek() != SECOND_OPERAND) {
                    endParenthesis(any.subList(open.pop(), any.size()), depth);
                }
                if (open.poll() == null) {
                    return new SearchKey.Or(any);
                }
            }
            tokens.space();
        }
    }

    /** Further keys in a parenthesis make it an AND, which takes the place of the operands that were read in it. */
    private void endParenthesis(List<SearchKey> operands, int depth) throws BadSyntax {
        if (tokens.skip(')')) {
            return;
        }
        List<SearchKey> all = new ArrayList<>();
        all.add(operands.size() == 1 ? operands.getFirst() : new SearchKey.Or(operands));
        while (tokens.skip(' ')) {
            all.add(key(depth + 1));
        }
        tokens.expect(')');
        operands.clear();
        operands.add(new SearchKey.And(all));
    }

    /** The grammar wants an atom, but some clients quote every argument. */
    private SearchKey keyword() throws BadSyntax {
        boolean isQuoted = tokens.skip('"');
        String name = tokens.atom();
        if (isQuoted) {
            tokens.expect('"');
        }
        return new SearchKey.Keyword(name);
    }

    private SearchKey uids() throws BadSyntax {
        MessageSet set = tokens.messageSet();
        return switch (set) {
            case MessageSet.Named(SequenceSet uids) -> new SearchKey.Uids(uids);
            case MessageSet.Saved saved -> new SearchKey.SavedResult();
        };
    }

    private SearchKey header() throws BadSyntax {
        String field = tokens.octets();
        tokens.space();
        return new SearchKey.Header(field, text());
    }

    /** RFC 7162 §3.1.5: an entry name and type may come before the number; they are passed over. */
    private SearchKey modSeq() throws BadSyntax {
        if (tokens.peek() == '"') {
            tokens.string();
            tokens.space();
            String type = tokens.word();
            if (!Set.of("ALL", "PRIV", "SHARED").contains(type)) {
                throw new BadSyntax("MODSEQ takes all, priv or shared");
            }
            tokens.space();
        }
        return new SearchKey.ModSeq(tokens.number(Long.MAX_VALUE));
    }

    private String text() throws BadSyntax {
        byte[] octets = tokens.astring();
        try {
            return Tokens.decode(octets, charset);
        } catch (BadSyntax malformed) {
            // A literal may hold any octets, so this is a search that cannot be done, and no syntax error (RFC 9051
            // §6.4.4).
            throw BadSyntax.refusal("[CANNOT] " + malformed.getMessage());
        }
    }
}
