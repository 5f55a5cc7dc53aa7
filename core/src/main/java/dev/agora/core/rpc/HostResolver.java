package dev.agora.core.rpc;

import dev.agora.core.model.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Looks up a node's host for gRPC, whose own resolver refuses a name with an underscore such as Docker Compose makes. Confined to the channel's
 * synchronization context; the lookup blocks another thread of gRPC.
 */
public final class HostResolver extends NameResolver {
    private static final String SCHEME = "agora-host";

    /** Nodes prove themselves by certificates of the cluster, never by their host names. */
    private static final String AUTHORITY = "node";

    private static final Args.Key<HostPort> ADDRESS = Args.Key.create("address of a node");

    static {
        register(SCHEME, (_, args) -> new Target(AUTHORITY, () -> Optional.ofNullable(args.getArg(ADDRESS))));
    }

    /**
     * The node that a channel leads to.
     *
     * @param authority the name that its certificate must have
     * @param address where it listens at the moment, asked at each connection attempt; empty while that is not known
     */
    public record Target(String authority, Supplier<Optional<HostPort>> address) {}

    private final Args args;
    private final Target target;

    /** Null before the start and after the end. */
    private @Nullable Listener2 listener;

    private boolean isLooking;

    private HostResolver(Args args, Target target) {
        this.args = args;
        this.target = target;
    }

    /** Teaches gRPC, for the whole process, which node a URI of that scheme means. */
    public static void register(String scheme, BiFunction<URI, Args, Target> targets) {
        NameResolverRegistry.getDefaultRegistry().register(new Provider(scheme, targets));
    }

    /** Begins a channel to that address. */
    static NettyChannelBuilder channelTo(HostPort address) {
        return NettyChannelBuilder.forTarget(SCHEME + ":///" + AUTHORITY).setNameResolverArg(ADDRESS, address);
    }

    @Override
    public String getServiceAuthority() {
        return target.authority;
    }

    @Override
    public void start(Listener2 told) {
        listener = told;
        refresh();
    }

    @Override
    public void refresh() {
        if (isLooking) {
            return;
        }
        isLooking = true;
        Objects.requireNonNull(args.getOffloadExecutor()).execute(() -> {
            ResolutionResult result =
                    ResolutionResult.newBuilder().setAddressesOrError(lookUp()).build();
            args.getSynchronizationContext().execute(() -> tell(result));
        });
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    private StatusOr<List<EquivalentAddressGroup>> lookUp() {
        HostPort address = target.address.get().orElse(null);
        if (address == null) {
            return StatusOr.fromStatus(
                    Status.UNAVAILABLE.withDescription("no address of " + target.authority + " is known yet"));
        }
        try {
            return StatusOr.fromValue(Arrays.stream(InetAddress.getAllByName(address.host()))
                    .map(found -> new EquivalentAddressGroup(new InetSocketAddress(found, address.port())))
                    .toList());
        } catch (UnknownHostException unknown) {
            return StatusOr.fromStatus(Status.UNAVAILABLE
                    .withDescription("its host has no address: mend DNS, or give that node another rpc-advertise-addr")
                    .withCause(unknown));
        }
    }

    /** After a failure, gRPC calls {@link #refresh} again by itself. */
    private void tell(ResolutionResult result) {
        isLooking = false;
        if (listener != null) {
            var _ = listener.onResult2(result);
        }
    }

    /** Makes resolvers for one scheme. */
    private static final class Provider extends NameResolverProvider {
        private final String scheme;
        private final BiFunction<URI, Args, Target> targets;

        Provider(String scheme, BiFunction<URI, Args, Target> targets) {
            this.scheme = scheme;
            this.targets = targets;
        }

        @Override
        protected boolean isAvailable() {
            return true;
        }

        /** The lowest, so that it is nobody's default. */
        @Override
        protected int priority() {
            return 0;
        }

        @Override
        public String getDefaultScheme() {
            return scheme;
        }

        @Override
        public @Nullable NameResolver newNameResolver(URI uri, Args args) {
            return scheme.equals(uri.getScheme()) ? new HostResolver(args, targets.apply(uri, args)) : null;
        }
    }
}
