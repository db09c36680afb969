package io.tallystick.api.auth;

import io.tallystick.api.http.ApiRequest;
import io.tallystick.participant.signature.RequestVerifier;

/** Checks whether a request has signature headers, without verifying them. */
final class SignatureHeaders {
  private static final String INPUT = "Signature-Input";
  private static final String SIGNATURE = "Signature";

  private SignatureHeaders() {}

  /**
   * Whether the request has any signature header, in which case the signature counts, complete or
   * not.
   */
  static boolean anySignature(ApiRequest request) {
    return request.header(SIGNATURE) != null || request.header(INPUT) != null;
  }

  /**
   * Fails with {@code signature_missing} (UNAUTHENTICATED) unless the request has both headers.
   *
   * @param ofCertificate addition to the message for callers with a certificate
   */
  static void requireSignature(ApiRequest request, String ofCertificate) {
    if (request.header(SIGNATURE) == null || request.header(INPUT) == null) {
      throw RequestVerifier.signatureMissing(
          request.certificate().isPresent() ? ofCertificate : "");
    }
  }
}
