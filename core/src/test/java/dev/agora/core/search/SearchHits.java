package dev.agora.core.search;

import dev.agora.core.model.EmailId;
import java.util.List;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Results of a search, for tests without an index. */
public final class SearchHits {
    private SearchHits() {}

    /** These, the latest first. */
    public static FoundEmails of(List<EmailId> latest) {
        Roaring64Bitmap emails = new Roaring64Bitmap();
        latest.forEach(email -> emails.add(email.value()));
        return new FoundEmails(emails, false, latest);
    }
}
