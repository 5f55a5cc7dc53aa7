package dev.agora.spi.tck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.PropertySpec;
import java.util.List;
import java.util.function.Predicate;

/** Which rows of a property table show that the kit must be told of a server, of accounts, or of certificates. */
final class AddressProperties {
    private AddressProperties() {}

    static List<String> of(List<PropertySpec> table) {
        return keys(table, spec -> spec.type() == PropertySpec.Type.ADDRESSES);
    }

    static List<String> tls(List<PropertySpec> table) {
        return keys(table, spec -> spec.type() == PropertySpec.Type.PEM);
    }

    static List<String> secrets(List<PropertySpec> table) {
        return keys(table, PropertySpec::secret);
    }

    /** A key of TLS is secret too, but no account. */
    static List<String> accounts(List<PropertySpec> table) {
        return keys(table, spec -> spec.secret() && spec.type() != PropertySpec.Type.PEM);
    }

    static void requireNone(List<PropertySpec> table, String remedy) {
        assertThat(of(table))
                .as("properties that say where a server is; %s", remedy)
                .isEmpty();
    }

    private static List<String> keys(List<PropertySpec> table, Predicate<PropertySpec> kind) {
        return table.stream().filter(kind).map(PropertySpec::key).toList();
    }
}
