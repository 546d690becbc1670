package io.coxswain.cli.command;

/// The output formats of commands that print one result per line.
enum LineFormat {
  TEXT,
  JSON
}
