package io.understudy.ejb.licences.code;

import io.understudy.licences.store.LicenceFields;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;

/**
 * Creates authorisation codes that all grant the same.
 *
 * @param months the term from the day on which a code is used; null for a perpetual licence
 * @param codes how many to create; null for one
 * @param renewal whether they extend the term of an existing quantity instead of adding to it
 */
public record AuthorisationCodeRequest(
        String product,
        @Min(value = 1, message = "NO_COUNT") @Max(value = LicenceFields.MOST, message = "NO_COUNT")
                int quantity,
        @Min(value = 1, message = "NO_NUMBER") @Max(value = 1000, message = "NO_NUMBER")
                Integer months,
        @Min(value = 1, message = "NO_NUMBER")
                @Max(value = CodeText.MAX_CODES, message = "NO_NUMBER")
                Integer codes,
        String note,
        Boolean renewal) {}
