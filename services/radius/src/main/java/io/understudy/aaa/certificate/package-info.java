/** Certificate, key and CRL files, for EAP tunnels and for RadSec. */
package io.understudy.aaa.certificate;
