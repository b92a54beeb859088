/** TACACS+ (RFC 8907) for those who administer devices: logins, levels, commands. */
package io.understudy.aaa.tacacs;
