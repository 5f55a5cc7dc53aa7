package dev.agora.core.wire.jmap.submission;

import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.submission.Outgoing;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.ReadMethod;
import dev.agora.core.wire.jmap.call.SetMethod;
import dev.agora.core.wire.jmap.call.WriteMethod;
import java.util.List;

/** The methods on identities, submissions and the vacation response. */
public final class SendingMethods {
    private SendingMethods() {}

    /** All of them; {@code emailSet} carries out what a client wants done with a message once it is sent. */
    public static List<JmapMethod> all(Outgoing outgoing, WallClock clock, JmapMethod emailSet) {
        SubmissionQuery query = new SubmissionQuery();
        return List.of(
                new GetMethod("Identity/get", Capability.SUBMISSION, Identities.PROPERTIES, Identities::read),
                new ChangesMethod("Identity/changes", Capability.SUBMISSION, ChangeType.IDENTITY, Ids.IDENTITY),
                new SetMethod("Identity/set", Capability.SUBMISSION, ChangeType.IDENTITY, Identities::set),
                new GetMethod("EmailSubmission/get", Capability.SUBMISSION, Submission.PROPERTIES, Submission::read),
                new ChangesMethod(
                        "EmailSubmission/changes", Capability.SUBMISSION, ChangeType.EMAIL_SUBMISSION, Ids.SUBMISSION),
                new ReadMethod("EmailSubmission/query", Capability.SUBMISSION, query::call),
                new ReadMethod("EmailSubmission/queryChanges", Capability.SUBMISSION, query::changes),
                new WriteMethod(
                        "EmailSubmission/set",
                        Capability.SUBMISSION,
                        new SubmissionSet(outgoing, clock, emailSet)::call),
                new GetMethod(
                        "VacationResponse/get",
                        Capability.VACATION_RESPONSE,
                        VacationMethods.PROPERTIES,
                        VacationMethods::read),
                new SetMethod(
                        "VacationResponse/set",
                        Capability.VACATION_RESPONSE,
                        ChangeType.VACATION_RESPONSE,
                        VacationMethods::set));
    }
}
