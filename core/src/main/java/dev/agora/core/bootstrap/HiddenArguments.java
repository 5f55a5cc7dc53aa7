package dev.agora.core.bootstrap;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Arguments with secrets, which {@code bin/agora} keeps out of the process's argument list because every user of the machine may read that: in
 * place N it leaves {@code ***}, alone or after {@code NAME=}, and the value is in the variable {@code AGORA_HIDDEN_N}. Pure.
 */
final class HiddenArguments {
    private static final String SHOWN = "***";
    private static final String VARIABLE = "AGORA_HIDDEN_";

    private HiddenArguments() {}

    /** The arguments as they were given to {@code bin/agora}. */
    static String[] restore(String[] arguments, Map<String, String> variables) {
        String[] restored = arguments.clone();
        for (int index = 0; index < restored.length; index++) {
            String argument = restored[index];
            String value = variables.get(VARIABLE + (index + 1));
            if (value != null && (argument.equals(SHOWN) || argument.endsWith("=" + SHOWN))) {
                restored[index] = argument.substring(0, argument.length() - SHOWN.length()) + value;
            }
        }
        return restored;
    }

    /** A message without the hidden values that it quotes, as {@code 'VALUE'} or {@code 'NAME=VALUE'}. */
    static String hide(String message, Map<String, String> variables) {
        String rest = message;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            if (variable.getKey().startsWith(VARIABLE)) {
                rest = rest.replaceAll("(?<=['=])" + Pattern.quote(variable.getValue()) + "(?=')", SHOWN);
            }
        }
        return rest;
    }
}
