package io.coxswain.server.frontend.gateway.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses scalar values by the rules of `protojson`. Integers may be quoted, and may be written
/// like `1e3` or `1.0`. Enums are names or numbers. Base64 may use either alphabet, with or without
/// padding and line breaks.
final class ProtoJsonScalars {
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

  /// Limits the length of a number, because parsing takes quadratic time.
  private static final int NUMBER_CHARS_MAX = 1000;

  /// The digits of the largest 64-bit number.
  private static final int DIGITS_MAX = 20;

  private static final int SHOWN_CHARS_MAX = 40;

  private final JsonParser json;

  ProtoJsonScalars(JsonParser json) {
    this.json = json;
  }

  /// Reads the current token as a value of the field. Returns empty for an unknown enum name.
  ///
  /// @throws IOException if the token is not a valid value
  Optional<Object> read(FieldDescriptor field) throws IOException {
    return switch (field.getType()) {
      case BOOL -> Optional.of(readBoolean(field));
      case STRING -> Optional.of(requireWellFormed(readString(field)));
      case BYTES -> Optional.of(readBytes(field));
      case ENUM -> readEnum(field);
      case INT32, SINT32, SFIXED32 ->
          Optional.of((int) parseInteger(field, Integer.SIZE - 1, true));
      case UINT32, FIXED32 -> Optional.of((int) parseInteger(field, Integer.SIZE, false));
      case INT64, SINT64, SFIXED64 -> Optional.of(parseInteger(field, Long.SIZE - 1, true));
      case UINT64, FIXED64 -> Optional.of(parseInteger(field, Long.SIZE, false));
      case FLOAT, DOUBLE, GROUP, MESSAGE ->
          throw new IllegalStateException("no etcd request has a field of this type: " + field);
    };
  }

  private boolean readBoolean(FieldDescriptor field) throws IOException {
    if (!json.currentToken().isBoolean()) {
      throw invalidValueError(field);
    }
    return json.getBooleanValue();
  }

  private String readString(FieldDescriptor field) throws IOException {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw invalidValueError(field);
    }
    return json.getText();
  }

  /// Decodes a base64 value, ignoring line breaks. Go ignores them too, but counts them when it
  /// checks for padding, and so can reject such a value.
  private ByteString readBytes(FieldDescriptor field) throws IOException {
    String text = readString(field);
    boolean hasLineBreaks = text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    String encoded = hasLineBreaks ? text.replace("\n", "").replace("\r", "") : text;
    boolean forUrls = encoded.indexOf('-') >= 0 || encoded.indexOf('_') >= 0;
    Base64.Decoder decoder = forUrls ? Base64.getUrlDecoder() : Base64.getDecoder();
    try {
      return UnsafeByteOperations.unsafeWrap(decoder.decode(encoded));
    } catch (IllegalArgumentException _) {
      throw invalidValueError(field);
    }
  }

  private Optional<Object> readEnum(FieldDescriptor field) throws IOException {
    EnumDescriptor constants = field.getEnumType();
    if (json.currentToken() == JsonToken.VALUE_STRING) {
      return Optional.ofNullable(constants.findValueByName(json.getText()));
    }
    int number = (int) parseInteger(field, Integer.SIZE - 1, true);
    return Optional.of(constants.findValueByNumberCreatingIfUnknown(number));
  }

  /// @param bits the type's width, excluding the sign bit
  private long parseInteger(FieldDescriptor field, int bits, boolean signed) throws IOException {
    boolean quoted = json.currentToken() == JsonToken.VALUE_STRING;
    if (!quoted && !json.currentToken().isNumeric()) {
      throw invalidValueError(field);
    }
    BigInteger number = parseInteger(json.getText()).orElseThrow(() -> invalidValueError(field));
    if (number.bitLength() > bits || (!signed && number.signum() < 0)) {
      throw invalidValueError(field);
    }
    return number.longValue();
  }

  private static Optional<BigInteger> parseInteger(String text) {
    if (text.length() > NUMBER_CHARS_MAX || !NUMBER.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      BigDecimal number = new BigDecimal(text);
      if (number.signum() == 0) {
        return Optional.of(BigInteger.ZERO);
      }
      // The exponent may be huge, so check the magnitude before expanding the number.
      long digits = (long) number.precision() - number.scale();
      return digits < 1 || digits > DIGITS_MAX
          ? Optional.empty()
          : Optional.of(number.toBigIntegerExact());
    } catch (ArithmeticException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /// Returns `text`, or throws if it has an unpaired surrogate, which a protobuf string cannot
  /// hold.
  String requireWellFormed(String text) throws InvalidProtocolBufferException {
    if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
      throw parseError("invalid escape code in string");
    }
    return text;
  }

  /// Returns the current token, truncated for an error message.
  String tokenExcerpt() throws IOException {
    String text = json.getText();
    String part = text.substring(0, Math.min(text.length(), SHOWN_CHARS_MAX));
    return json.currentToken() == JsonToken.VALUE_STRING ? "\"" + part + "\"" : part;
  }

  /// Returns an error in Go's format, with the line and column.
  InvalidProtocolBufferException parseError(String why) {
    JsonLocation place = json.currentTokenLocation();
    return new InvalidProtocolBufferException(
        "proto: (line %d:%d): %s".formatted(place.getLineNr(), place.getColumnNr(), why));
  }

  private InvalidProtocolBufferException invalidValueError(FieldDescriptor field) {
    try {
      return parseError(
          "invalid value for %s field %s: %s"
              .formatted(
                  field.getType().name().toLowerCase(Locale.ROOT),
                  field.getJsonName(),
                  tokenExcerpt()));
    } catch (IOException unreadable) {
      return new InvalidProtocolBufferException(unreadable);
    }
  }
}
