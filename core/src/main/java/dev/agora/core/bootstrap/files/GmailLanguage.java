package dev.agora.core.bootstrap.files;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the language of Gmail's own labels in one file from Google Takeout, and translates them to English. The language that has named most labels so far is
 * taken, so a user's label "Wichtig" in an English file stays a mailbox. Confined to the reader of the file.
 */
final class GmailLanguage {
    /** The labels that each language translates, in this order. */
    private static final List<String> ENGLISH = List.of(
            "Inbox", "Archived", "Unread", "Opened", "Sent", "Drafts", "Trash", "Starred", "Important", "Category ");
    /** Portuguese shares "Enviado" and "Importante" with Spanish, and "Important" is French too: they show no language. */
    private static final Pattern SHARED = Pattern.compile("Enviados?|Importante?s?");
    /** This chooses German among the known languages, but does not prove that it is one of them: Czech has it too. */
    private static final Pattern NO_PROOF = Pattern.compile("Kategorie.*");
    /** Google publishes no list. The names are those that other importers and their samples have; English is first, and wins a tie. */
    private static final List<List<Pattern>> LANGUAGES = List.of(
            names("Inbox;Archived;Unread;Opened;Sent;Drafts?;Trash;Starred;Important;"
                    + "Category (?i:personal|social|promotions|updates|forums|purchases|travel|bills|finance)"),
            names("Posteingang;Archiviert;Ungelesen;Geöffnet;Gesendet;Entwürfe|Entwurf;Papierkorb;Markiert;Wichtig;"
                    + "Kategorie:? .*"),
            names("Boîte de réception;Messages archivés|Archivés;Non lus;Ouverts?;Messages envoyés|Envoyé;Brouillons?;"
                    + "Corbeille;Favoris;Important;Catégorie\\h?:.*"),
            names(
                    "Recibidos;Archivados?;No leídos?;Abiertos?;Enviados?;Borrador(es)?;Papelera;Destacados?;Importantes?;"
                            + "Categoría:.*"));

    private final Map<List<Pattern>, Integer> votes = new HashMap<>();
    private boolean isKnown;

    private static List<Pattern> names(String patterns) {
        return Pattern.compile(";")
                .splitAsStream(patterns)
                .map(Pattern::compile)
                .toList();
    }

    /** The labels of the next message, with Gmail's own in English. */
    List<String> translate(List<String> labels) {
        for (List<Pattern> language : LANGUAGES) {
            for (String label : labels) {
                if (!SHARED.matcher(label).matches() && english(label, language).isPresent()) {
                    votes.merge(language, 1, Integer::sum);
                    isKnown |= !NO_PROOF.matcher(label).matches();
                }
            }
        }
        List<Pattern> language =
                Collections.max(LANGUAGES, Comparator.comparing(names -> votes.getOrDefault(names, 0)));
        return labels.stream()
                .map(label -> english(label, language).orElse(label))
                .toList();
    }

    private static Optional<String> english(String label, List<Pattern> language) {
        return IntStream.range(0, ENGLISH.size())
                .filter(index -> language.get(index).matcher(label).matches())
                .mapToObj(ENGLISH::get)
                .findFirst();
    }

    /** Whether the messages so far had labels by which a language is known. */
    boolean isKnown() {
        return isKnown;
    }
}
