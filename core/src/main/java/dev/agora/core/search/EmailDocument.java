package dev.agora.core.search;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.LinearText;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.Term;

/** The Lucene document of one message after another, to be written before the next one. Confined to one thread. */
final class EmailDocument {
    /** The field of a message's account. */
    static final String ACCOUNT = "account";
    /** The number of a message: its id. */
    static final String EMAIL = "email";
    /** When it was received, in milliseconds since 1970. */
    static final String RECEIVED = "received";

    /** The term of a message whose text is not known. */
    static final Term UNKNOWN = new Term("content", "unknown");

    private static final String KEY = "key";

    private final Document document = new Document();
    private final Field key = new StringField(KEY, "", Field.Store.NO);
    private final Field account = new StringField(ACCOUNT, "", Field.Store.NO);
    private final Field content = new StringField(UNKNOWN.field(), "", Field.Store.NO);
    private final Field email = new NumericDocValuesField(EMAIL, 0);
    private final Field received = new NumericDocValuesField(RECEIVED, 0);
    private final Map<Words.Field, FieldTerms> texts = new EnumMap<>(Words.Field.class);

    EmailDocument() {
        document.add(key);
        document.add(account);
        document.add(content);
        document.add(email);
        document.add(received);
        for (Words.Field field : Words.Field.values()) {
            if (field != Words.Field.TEXT) {
                FieldTerms terms = new FieldTerms();
                texts.put(field, terms);
                document.add(new Field(field.name(), terms, type(field)));
            }
        }
    }

    private static FieldType type(Words.Field field) {
        FieldType type = new FieldType();
        type.setOmitNorms(true);
        // Phrases are looked for in all but the headers.
        type.setIndexOptions(
                field == Words.Field.HEADERS ? IndexOptions.DOCS : IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
        return type;
    }

    /** The document of a message; of one without a text it is known only that it is there. */
    Document of(AccountId owner, EmailId id, Instant at, Optional<MessageText> text) {
        key.setStringValue(key(owner, id).text());
        account.setStringValue(owner.toString());
        email.setLongValue(id.value());
        received.setLongValue(at.toEpochMilli());
        content.setStringValue(text.isPresent() ? "known" : UNKNOWN.text());
        texts.forEach((field, terms) -> terms.over(
                Vocabulary.of(owner),
                text.map(known -> LinearText.composed(known.of(field))).orElse("")));
        return document;
    }

    /** The term that only the document of this message has. */
    static Term key(AccountId account, EmailId email) {
        return new Term(KEY, account + "/" + email);
    }

    /** The term that only the document of this account has. */
    static Term key(AccountId account) {
        return new Term(KEY, account.toString());
    }

    /** The field with that term. */
    static Field keyField(AccountId account) {
        return new StringField(KEY, account.toString(), Field.Store.NO);
    }
}
