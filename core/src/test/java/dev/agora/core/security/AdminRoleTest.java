package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The stored byte of a role. */
class AdminRoleTest {
    @Test
    void aRoleOfALaterVersionGivesNoRights() {
        assertThat(AdminRole.decode(AdminRole.ADMIN.encode())).isEqualTo(AdminRole.ADMIN);
        assertThat(AdminRole.decode(new byte[] {(byte) AdminRole.values().length}))
                .isEqualTo(AdminRole.NONE);
    }
}
