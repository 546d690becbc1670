/// Tests of TLS. Start reading at: `TestCertificate`, then `TlsContextsTest`; `process/TlsMemberIT` has whole members.
@NullMarked
package io.coxswain.server.base.tls;

import org.jspecify.annotations.NullMarked;
