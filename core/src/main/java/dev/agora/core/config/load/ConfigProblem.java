package dev.agora.core.config.load;

import dev.agora.core.config.Secrets;
import dev.agora.core.config.keys.ConfigKey;
import dev.agora.core.config.keys.ConfigKeys;
import java.util.regex.Pattern;

/**
 * One thing that is wrong or doubtful in the settings.
 *
 * @param where file and line, variable or flag; empty when it concerns settings as a whole
 * @param key the name as it was given, empty when it concerns no single one
 * @param value the value as it may be shown, {@code ***} for a secret, empty when there is none
 * @param message what is wrong and what is allowed
 */
public record ConfigProblem(String where, String key, String value, String message) {
    /** A login in an address that may lack its scheme, or have a blank: a user and a password, or a token before a host with a port. */
    private static final Pattern LOGIN = Pattern.compile("^(\\w+://)?+(?:[^:@]*:.*@|.*@(?=[^@]*:\\d))");

    /** Nobody can tell whether the {@code ?} is a part of a password, or the {@code @} a part of a query. */
    private static final Pattern LOGIN_OR_QUERY = Pattern.compile("^(\\w+://)?+[^?]*\\?.*@.*");

    static ConfigProblem of(RawSetting given, String message) {
        String shown = Secrets.looksSecret(given.name())
                        || ConfigKeys.find(given.name()).map(ConfigKey::secret).orElse(false)
                ? Secrets.HIDDEN
                : withoutLogin(given.value());
        return new ConfigProblem(given.origin().toString(), given.name(), shown, message);
    }

    /** A refused value as it may be shown: without what could be a password in an address. */
    public static String withoutLogin(String value) {
        String certain = LOGIN_OR_QUERY.matcher(value).replaceFirst("$1" + Secrets.HIDDEN);
        return Secrets.withoutQuery(
                LOGIN.matcher(Secrets.withoutCredentials(certain)).replaceFirst("$1" + Secrets.HIDDEN + "@"));
    }

    /** A problem of no single setting. */
    public static ConfigProblem general(String message) {
        return new ConfigProblem("", "", "", message);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        if (!where.isEmpty()) {
            text.append(where).append(": ");
        }
        if (!key.isEmpty()) {
            text.append(key);
            if (!value.isEmpty()) {
                text.append(" = ").append(value);
            }
            text.append(": ");
        }
        return text.append(message).toString();
    }
}
