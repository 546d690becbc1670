package io.coxswain.e2e;

/// One request of [BadResourcesAreRefusedTest], and the API server's expected response.
///
/// @param body a spec as YAML, or a change of one as JSON
/// @param refusal a part of the rejection's message; empty if the request is accepted
record SchemaRow(String title, String body, String refusal) {
  // The API server's own messages, where the schema has none.
  static final String SCHEMA = "Invalid value";
  static final String ENUM = "Unsupported value";
  static final String REQUIRED = "Required value";

  static SchemaRow accepted(String title, String body) {
    return new SchemaRow(title, body, "");
  }

  static SchemaRow refused(String title, String body, String refusal) {
    return new SchemaRow(title, body, refusal);
  }

  @Override
  public String toString() {
    return title + (refusal.isEmpty() ? " is accepted" : " is refused");
  }
}
