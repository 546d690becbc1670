package io.coxswain.server.base.platform;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/// Looks up DNS SRV records at the host's name servers.
public final class SrvRecords {
  private SrvRecords() {}

  /// Returns each record's `host:port`, or an empty list if the name has no SRV records.
  @SuppressWarnings("BanJNDI") // The DNS provider returns text and deserializes nothing.
  public static List<String> lookUp(String name) throws IOException {
    Properties settings = new Properties();
    settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    try {
      DirContext dns = new InitialDirContext(settings);
      try {
        Attribute records = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
        return records == null
            ? List.of()
            : Collections.list(records.getAll()).stream()
                .map(record -> toHostAndPort(record.toString()))
                .toList();
      } finally {
        dns.close();
      }
    } catch (NameNotFoundException _) {
      return List.of();
    } catch (NamingException failed) {
      throw new IOException(
          "the lookup of %s failed (%s)".formatted(name, failed.getExplanation()), failed);
    }
  }

  /// @param record priority, weight, port and target, separated by spaces
  private static String toHostAndPort(String record) {
    String[] fields = record.split(" ", -1);
    return fields[3].replaceFirst("\\.$", "") + ":" + fields[2];
  }
}
