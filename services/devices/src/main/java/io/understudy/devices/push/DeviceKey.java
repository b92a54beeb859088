package io.understudy.devices.push;

import io.understudy.devices.intent.HiddenWord;

/** A proof to a device that it may be asked and changed. Secrets never show in its text. */
public sealed interface DeviceKey {

    /**
     * SNMP version 2c.
     *
     * @param community one that may write
     */
    record SnmpCommunity(HiddenWord community) implements DeviceKey {}

    /**
     * SNMP version 3.
     *
     * @param digest {@code SHA-256}, {@code SHA-512}, {@code SHA} or {@code MD5}
     * @param password for the digest: 8 characters or more
     * @param cipher {@code AES} (128 bits), {@code AES-256}, {@code DES}, or empty for none
     * @param cipherPassword 8 characters or more; empty without a cipher
     */
    record SnmpUser(
            String user,
            String digest,
            HiddenWord password,
            String cipher,
            HiddenWord cipherPassword)
            implements DeviceKey {}

    /**
     * SSH, for shells and for NETCONF.
     *
     * @param password empty if the private key is to be used
     * @param privateKey in PEM or OpenSSH's format, without a passphrase; empty for none
     * @param enablePassword for devices that ask for one before they let themselves be changed
     * @param hostKey the print of the device's host key that was accepted, like {@code SHA256:...};
     *     empty as long as nobody did. No password is sent to a device with another key.
     * @param oldAlgorithms whether algorithms that are no longer safe may be used, after the safe
     *     ones: some devices have no others
     */
    record ShellUser(
            String user,
            HiddenWord password,
            HiddenWord privateKey,
            HiddenWord enablePassword,
            String hostKey,
            boolean oldAlgorithms)
            implements DeviceKey {}
}
