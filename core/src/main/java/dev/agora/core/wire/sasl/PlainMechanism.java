package dev.agora.core.wire.sasl;

/** PLAIN: one response with name and password (RFC 4616). */
record PlainMechanism(Passwords passwords) implements Mechanism {
    @Override
    public Step respond(String response) {
        String[] parts = response.split("\0", -1);
        if (parts.length != 3) {
            return new Step.Malformed("the response is none of PLAIN");
        }
        boolean isForItself = parts[0].isEmpty() || parts[0].equalsIgnoreCase(parts[1]);
        return isForItself ? passwords.verify(parts[1], parts[2]) : new Step.OtherUser();
    }
}
