package dev.agora.spi.tck.server;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Host names that a test answers itself; all others are looked up as ever. A module that uses it names it in a service file. Safe for all threads. */
public final class SteeredNames extends InetAddressResolverProvider {
    private static final Map<String, List<Answer>> ANSWERS = new ConcurrentHashMap<>();

    /** Answers lookups of one name, on the thread that asks. */
    @FunctionalInterface
    public interface Answer {
        /** The address that the name has now. */
        InetAddress address() throws UnknownHostException;
    }

    /** Made by Java. */
    public SteeredNames() {}

    /** Has {@code answer} asked at each lookup of a name. */
    public static void steer(String host, Answer answer) {
        ANSWERS.put(host, List.of(answer));
    }

    /** Gives a name these numeric addresses, in this order. */
    public static void give(String host, String... addresses) {
        ANSWERS.put(
                host,
                Stream.of(addresses)
                        .<Answer>map(each -> () -> InetAddress.ofLiteral(each))
                        .toList());
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new Resolver(configuration.builtinResolver());
    }

    @Override
    public String name() {
        return "names of tests";
    }

    private record Resolver(InetAddressResolver others) implements InetAddressResolver {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            Stream.Builder<InetAddress> found = Stream.builder();
            for (Answer answer : ANSWERS.getOrDefault(host, List.of())) {
                found.add(answer.address());
            }
            return ANSWERS.containsKey(host) ? found.build() : others.lookupByName(host, policy);
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return others.lookupByAddress(address);
        }
    }
}
