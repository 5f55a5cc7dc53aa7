package dev.agora.distribution.faults;

import java.util.List;

/** Who works with a cluster while it is struck: the accounts, the mail server that sends to them, and the person who reads them. */
record Users(List<String> accounts, Mta mta, MailReader reader) {
    /** Returns when all that they began is over; they begin nothing by themselves until {@link #resume}. */
    void hold() throws InterruptedException {
        reader.hold();
        mta.hold();
    }

    void resume() {
        mta.resume();
        reader.resume();
    }

    void end() {
        mta.close();
        reader.end();
    }
}
