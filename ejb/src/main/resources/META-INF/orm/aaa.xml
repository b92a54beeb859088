<?xml version="1.0" encoding="UTF-8"?>
<entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.0">
  <mapped-superclass class="io.understudy.ejb.aaa.rule.RuleEntity"/>
  <entity class="io.understudy.ejb.aaa.user.UserCheck"/>
  <entity class="io.understudy.ejb.aaa.user.UserReply"/>
  <entity class="io.understudy.ejb.aaa.user.UserMembership"/>
  <entity class="io.understudy.ejb.aaa.user.UserProfile"/>
  <entity class="io.understudy.ejb.aaa.totp.UserToken"/>
  <entity class="io.understudy.ejb.aaa.group.GroupCheck"/>
  <entity class="io.understudy.ejb.aaa.group.GroupReply"/>
  <entity class="io.understudy.ejb.aaa.voucher.VoucherBatchEntity"/>
  <entity class="io.understudy.ejb.aaa.voucher.VoucherEntity"/>
  <entity class="io.understudy.ejb.aaa.devicegroup.DeviceGroupEntity"/>
  <entity class="io.understudy.ejb.aaa.nas.Nas"/>
</entity-mappings>
