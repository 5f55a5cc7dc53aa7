package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.OperationResult;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The effects of one entry: its writes, a result for each operation, and the accounts whose credential changed. */
public record Effects(WriteSet writes, List<Applied> results, List<AccountId> revoked) {
    /** How many messages entry {@code index}, which had these effects, brought to recipients; repeats of earlier operations do not count. */
    public long deliveries(long index) {
        return results.stream()
                .filter(applied -> applied.entryIndex() == index)
                .map(Applied::result)
                .filter(OperationResult.Delivered.class::isInstance)
                .flatMap(result -> ((OperationResult.Delivered) result).recipients().stream())
                .filter(recipient -> recipient.outcome() == OperationResult.DeliveryOutcome.DELIVERED)
                .count();
    }

    /** An account moved: objects of these types, up to this position. Some objects, such as push subscriptions, have no type. */
    public record Move(Set<ChangeType> types, Position position) {
        Move and(Move later) {
            Set<ChangeType> both = EnumSet.noneOf(ChangeType.class);
            both.addAll(types);
            both.addAll(later.types);
            return new Move(both, later.position);
        }
    }
}
