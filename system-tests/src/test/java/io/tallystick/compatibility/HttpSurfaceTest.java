package io.tallystick.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
final class HttpSurfaceTest {
  private static final String RELEASED =
      """
      security: [{}, {signature: []}]
      paths:
        /a:
          post:
            operationId: pay
            parameters: [{in: query, name: limit, schema: {type: integer, default: 5, maximum: 10}}]
            requestBody: {content: {json: {schema: {$ref: '#/schemas/Order'}}}}
            responses:
              '200':
                headers: {Height: {schema: {type: number}}}
                content: {json: {schema: {$ref: '#/schemas/Result'}}}
              '404': {}
      schemas:
        Order:
          type: object
          required: [id]
          properties: {id: {type: string}, mode: {type: string, enum: [a, b]}}
        Result:
          type: object
          required: [ok]
          properties:
            ok: {type: boolean}
            kind: {type: string, enum: [c, d]}
            tags: {type: array, items: {type: string, x-extensible-enum: [e, f]}}
      """;

  /** Replaces one text in the document. The last column is the first message, if there is one. */
  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          post:               | put:                    | POST /a was removed or changed
          pay                 | book                    | POST /a lost: operationId pay
          [{},                | [                       | POST /a now requires authentication
          signature           | token                   | POST /a lost: security signature
          '404'               | '409'                   | POST /a lost: status 404
          '404': {}           | "'404': {}\\n        '409': {}" |
          Height              | Level                   | POST /a 200 header Height: number was removed or changed
          name: limit         | name: size              | POST /a query limit: integer was removed or changed
          name: limit         | name: limit, required: true | POST /a now requires query limit
          [{in:               | [{in: query, name: n}, {in: |
          [{in:               | [{in: query, name: n, required: true}, {in: | POST /a now requires query n
          default: 5          | default: 6              | POST /a query limit: integer lost: default 5
          maximum: 10         | maximum: 11             |
          maximum: 10         | maximum: 9              | POST /a query limit: integer now requires value at most 9
          Body: {content      | Body: {required: true, content | POST /a now requires a body
          {content: {json     | {content: {xml          | POST /a body json: Order was removed or changed
          [id]                | []                      |
          [id]                | [id, mode]              | request Order: object now requires field mode
          {id:                | {n: {type: object, required: [x]}, id: |
          mode:               | manner:                 | request Order.mode: string was removed or changed
          id: {type: string}  | id: {type: integer}     | request Order.id: string was removed or changed
          id: {type: string}  | id: {oneOf: [{type: string}, {type: integer, minimum: 1}]} |
          id: {type: string}  | id: {type: string, pattern: x} | request Order.id: string now requires pattern x
          [a, b]              | [a, b, z]               |
          [a, b]              | [a]                     | request Order.mode: string now requires a
          [ok]                | [ok, kind]              |
          [ok]                | []                      | response Result: object lost: guarantees field ok
          kind:               | sort:                   | response Result.kind: string was removed or changed
          kind:               | "more: {}\\n      kind:" |
          type: boolean       | type: string            | response Result.ok: boolean was removed or changed
          type: boolean       | type: [boolean, 'null'] | response Result.ok: boolean was removed or changed
          [c, d]              | [c, d, z]               | response Result.kind: string lost: guarantees c or d
          [e, f]              | [e, f, z]               |
          [e, f]              | [e]                     | response Result.tags[]: string lost: value f
          """)
  void findsEachKindOfBreak(String text, String replacement, String message) {
    assertThat(RELEASED).containsOnlyOnce(text);
    String current = RELEASED.replace(text, replacement.translateEscapes());
    assertThat(HttpSurface.of(current).breaksOf(HttpSurface.of(RELEASED)).stream().limit(1))
        .isEqualTo(Stream.ofNullable(message).toList());
  }
}
