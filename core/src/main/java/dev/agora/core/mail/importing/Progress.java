package dev.agora.core.mail.importing;

/** Is told of each message that is imported or left out. Called by several threads. */
public interface Progress {
    /** Hears nothing. */
    Progress NONE = new Progress() {
        @Override
        public void done(int stored, int present) {}

        @Override
        public void leftOut(String source, String reason) {}
    };

    /** So many more were stored, and so many were there already. */
    void done(int stored, int present);

    /** One was left out. */
    void leftOut(String source, String reason);
}
