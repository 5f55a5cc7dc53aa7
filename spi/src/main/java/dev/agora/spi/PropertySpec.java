package dev.agora.spi;

import java.util.List;
import java.util.Optional;

/**
 * One property of a coordinator's settings: one row of the table that feeds validation, command line, documentation and forms. Made by a factory
 * for its type, and by methods that change one thing each, such as {@code number(…).asLocalOnly()}.
 *
 * @param key name in the singleton, camel case
 * @param type type of the value
 * @param defaultValue value as text when none is given; empty = none, and the property is optional unless {@code required}
 * @param required whether a value must be given
 * @param minimum least number, or least length of a text or list, inclusive
 * @param maximum largest number, or largest length of a text or list, inclusive
 * @param unit unit in words, empty where there is none
 * @param secret whether the value must never be shown
 * @param localOnly whether it may come only from the node's own file or command line
 * @param doc one line that says what it does, with the effect of too low and too high
 * @param choices the values of a {@link Type#CHOICE}; of {@link Type#ADDRESSES} the schemes, such as {@code redis}, that may stand before a host
 */
public record PropertySpec(
        String key,
        Type type,
        Optional<String> defaultValue,
        boolean required,
        long minimum,
        long maximum,
        String unit,
        boolean secret,
        boolean localOnly,
        String doc,
        List<String> choices) {
    /** Type of a property's value. */
    public enum Type {
        /** Text. */
        TEXT,
        /** Whole number. */
        NUMBER,
        /** true or false. */
        FLAG,
        /** Milliseconds as a number, or with a unit, such as {@code 5s}. */
        DURATION,
        /** Several texts. */
        LIST,
        /**
         * One of several words.
         *
         * @since 1.2
         */
        CHOICE,
        /**
         * Servers as {@code host:port}, at least one where required; read by {@link CoordinatorSettings#addresses}.
         *
         * @since 1.2
         */
        ADDRESSES,
        /**
         * Text in PEM: a certificate, a chain or a key.
         *
         * @since 1.2
         */
        PEM
    }

    /** Checks the range. */
    public PropertySpec {
        choices = List.copyOf(choices);
        if (key.isEmpty() || minimum > maximum) {
            throw new IllegalArgumentException("property '" + key + "' has the range " + minimum + ".." + maximum);
        }
    }

    /**
     * As version 1.1 had it.
     *
     * @deprecated use the factories, which the next component does not change
     */
    @Deprecated(since = "1.2")
    public PropertySpec(
            String key,
            Type type,
            Optional<String> defaultValue,
            boolean required,
            long minimum,
            long maximum,
            String unit,
            boolean secret,
            boolean localOnly,
            String doc) {
        this(key, type, defaultValue, required, minimum, maximum, unit, secret, localOnly, doc, List.of());
    }

    private static PropertySpec of(
            String key, Type type, Optional<String> defaultValue, long minimum, long maximum, String unit, String doc) {
        return new PropertySpec(key, type, defaultValue, false, minimum, maximum, unit, false, false, doc, List.of());
    }

    /** An optional text of at most 4096 characters. */
    public static PropertySpec text(String key, String doc) {
        return of(key, Type.TEXT, Optional.empty(), 0, 4096, "characters", doc);
    }

    /** An optional text in PEM of at most 65536 characters: a certificate, a chain, or a key, then {@link #asSecret()}. */
    public static PropertySpec pem(String key, String doc) {
        return of(key, Type.PEM, Optional.empty(), 0, 65_536, "characters", doc);
    }

    /** A number with a default and a range, both ends inclusive. */
    public static PropertySpec number(
            String key, long defaultValue, long minimum, long maximum, String unit, String doc) {
        return of(key, Type.NUMBER, Optional.of(Long.toString(defaultValue)), minimum, maximum, unit, doc);
    }

    /** A duration in milliseconds with a default and a range, both ends inclusive. */
    public static PropertySpec duration(String key, long defaultMillis, long minimum, long maximum, String doc) {
        return of(key, Type.DURATION, Optional.of(Long.toString(defaultMillis)), minimum, maximum, "ms", doc);
    }

    /** A flag with a default. */
    public static PropertySpec flag(String key, boolean defaultValue, String doc) {
        return of(key, Type.FLAG, Optional.of(Boolean.toString(defaultValue)), 0, 1, "", doc);
    }

    /** A list of texts with its default, entries parted by {@code ;}. */
    public static PropertySpec list(String key, String defaultValue, int minimum, int maximum, String doc) {
        return of(key, Type.LIST, Optional.of(defaultValue), minimum, maximum, "entries", doc);
    }

    /**
     * One of several words; the first is the default. After {@link #asOptional()} there is no default, and an empty value is none.
     *
     * @since 1.2
     */
    public static PropertySpec choice(String key, List<String> choices, String doc) {
        return of(key, Type.CHOICE, Optional.of(choices.getFirst()), 0, 4096, "", doc)
                .withChoices(choices);
    }

    /**
     * Up to 64 servers as {@code host:port}, entries parted by {@code ;}.
     *
     * @param defaultValue what is taken when none is given, such as {@code 127.0.0.1:4222}; {@link #asRequired()} when there is no good one
     * @since 1.2
     */
    public static PropertySpec addresses(String key, String defaultValue, String doc) {
        return of(key, Type.ADDRESSES, Optional.of(defaultValue), 1, 64, "entries", doc);
    }

    /**
     * One server as {@code host:port}, otherwise like {@link #addresses}.
     *
     * @since 1.2
     */
    public static PropertySpec address(String key, String defaultValue, String doc) {
        return of(key, Type.ADDRESSES, Optional.of(defaultValue), 1, 1, "entries", doc);
    }

    /** The same property, whose value is never shown. */
    public PropertySpec asSecret() {
        return with(defaultValue, required, true, localOnly, choices);
    }

    /** The same property, taken only from the node's own file or command line. */
    public PropertySpec asLocalOnly() {
        return with(defaultValue, required, secret, true, choices);
    }

    /**
     * The same property without a default, so that a value must be given, and an empty one is none.
     *
     * @since 1.1
     */
    public PropertySpec asRequired() {
        return with(Optional.empty(), true, secret, localOnly, choices);
    }

    /**
     * The same property without a default, which may be left out.
     *
     * @since 1.2
     */
    public PropertySpec asOptional() {
        return with(Optional.empty(), false, secret, localOnly, choices);
    }

    /** The same property with another default. */
    public PropertySpec withDefault(String value) {
        return with(Optional.of(value), required, secret, localOnly, choices);
    }

    /**
     * The same property with other {@link #choices}.
     *
     * @since 1.2
     */
    public PropertySpec withChoices(List<String> others) {
        return with(defaultValue, required, secret, localOnly, others);
    }

    private PropertySpec with(
            Optional<String> value, boolean mustBeGiven, boolean hidden, boolean local, List<String> words) {
        return new PropertySpec(key, type, value, mustBeGiven, minimum, maximum, unit, hidden, local, doc, words);
    }
}
