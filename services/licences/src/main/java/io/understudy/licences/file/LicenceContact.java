package io.understudy.licences.file;

import io.understudy.licences.store.LicenceFields;

/** An organisation and a person there, as a licence request names them. Any field may be empty. */
public record LicenceContact(
        String organisation, String name, String address, String phone, String email) {

    /** Creates the empty contact, which also stands for one that a host file lacks. */
    public LicenceContact() {
        this("", "", "", "", "");
    }

    /** Returns a contact of a request, which may be null, and adds any errors to {@code fields}. */
    public static LicenceContact parse(LicenceFields fields, String field, LicenceContact typed) {
        return typed == null
                ? new LicenceContact()
                : new LicenceContact(
                        fields.optional(field + ".organisation", typed.organisation),
                        fields.optional(field + ".name", typed.name),
                        fields.remark(field + ".address", typed.address),
                        fields.optional(field + ".phone", typed.phone),
                        fields.optional(field + ".email", typed.email));
    }
}
