<?xml version="1.0" encoding="UTF-8"?>
<entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.0">
  <entity class="io.understudy.ejb.licences.account.AccountGrantEntity"/>
  <entity class="io.understudy.ejb.licences.account.EntitlementEntity"/>
  <entity class="io.understudy.ejb.licences.account.LicenceAccountEntity"/>
  <entity class="io.understudy.ejb.licences.account.RegistrationTokenEntity"/>
  <entity class="io.understudy.ejb.licences.code.AuthorisationCodeEntity"/>
  <entity class="io.understudy.ejb.licences.code.IssuedLicenceEntity"/>
  <entity class="io.understudy.ejb.licences.pair.ActivationEntity"/>
  <entity class="io.understudy.ejb.licences.pair.ClassRuleEntity"/>
  <entity class="io.understudy.ejb.licences.pair.LicensedHostEntity"/>
  <entity class="io.understudy.ejb.licences.registration.RegistrationEntity"/>
  <entity class="io.understudy.ejb.licences.server.LicenceSiteEntity"/>
</entity-mappings>
