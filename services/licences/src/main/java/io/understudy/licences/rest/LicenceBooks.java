package io.understudy.licences.rest;

import io.understudy.licences.account.AccountBook;
import io.understudy.licences.account.TokenBook;
import io.understudy.licences.account.UsageBook;
import io.understudy.licences.centre.CentreLink;
import io.understudy.licences.centre.SiteBook;
import io.understudy.licences.name.ServerKeys;
import io.understudy.licences.name.ServerName;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.product.RegistrationDesk;

/** All that the licence server keeps, put together once. */
public record LicenceBooks(
        AccountBook accounts,
        TokenBook tokens,
        UsageBook usage,
        RegistrationDesk desk,
        ServerKeys keys,
        ServerName name,
        SiteBook sites,
        CentreLink centre,
        PairLicences pairs) {}
