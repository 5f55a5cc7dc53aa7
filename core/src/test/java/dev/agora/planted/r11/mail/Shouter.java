package dev.agora.planted.r11.mail;

import java.util.Locale;

/** Planted: changes the case by the JDK's own way. */
public final class Shouter {
    private Shouter() {}

    /** In capitals. */
    public static String shout(String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}
