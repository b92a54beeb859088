# What cannot be derived from the JAX-RS methods. OpenApiGenerator adds the rest.
openapi: 3.1.0
info:
  title: Understudy
  version: "1"
  description: >-
    High availability for two Linux servers. Unknown keys in a request are refused; responses may gain
    fields in later releases. Errors are RFC 9457 problem details with a stable `code` and a `next` step.
servers:
  - { url: /, description: The node that serves this document }
security:
  - token: []
  - { sessionCookie: [], sessionHeader: [] }
paths:
  /api/v1/events/stream:
    get:
      tags: [events]
      operationId: eventStream
      summary: Stream events as server-sent events
      description: >-
        Each event has its number as `id` and an `EventView` as `data`. An idle stream gets a comment
        every 5 s. A client that reconnects with `Last-Event-ID` misses nothing.
      x-permission: cluster.read
      parameters:
        - { name: after, in: query, description: "Begin after this number; left out: with the next event", schema: { type: integer, format: int64 } }
        - { name: instance, in: query, description: "Only about these instances, separated by commas", schema: { type: string } }
        - { name: node, in: query, description: Only reported by these nodes, schema: { type: string } }
        - { name: code, in: query, description: Only with these codes, schema: { type: string } }
        - { name: severity, in: query, description: "Only INFO, WARNING or ALARM", schema: { type: string } }
        - { name: text, in: query, description: "With these words in sentence, code or details", schema: { type: string } }
        - { name: Last-Event-ID, in: header, description: Resume after this number, schema: { type: integer, format: int64 } }
      responses:
        "200": { description: The stream, content: { text/event-stream: { schema: { type: string } } } }
        "503": { description: This node already has 64 open streams, $ref: "#/components/responses/Problem" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/timers:
    get:
      parameters:
        - name: timers
          in: query
          description: One parameter per timer, named by its key
          style: form
          explode: true
          schema: { type: object, additionalProperties: { type: string } }
  /authority:
    get:
      tags: [certificates]
      operationId: authorityCertificate
      summary: Download the CA certificate of the nodes' HTTPS
      parameters:
        - { name: form, in: query, description: "der: binary; left out: PEM, or as Accept says", schema: { type: string } }
      responses:
        "200": { description: The certificate, content: { application/x-pem-file: { schema: { type: string } }, application/pkix-cert: { schema: { type: string, format: binary } } } }
        "404": { description: "No node has https.port, or none has had a quorum yet", $ref: "#/components/responses/Problem" }
        default: { $ref: "#/components/responses/Problem" }
      security: []
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: An API token, or the content of the file `token` in the node's data directory.
    sessionCookie: { type: apiKey, in: cookie, name: __Host-understudy, description: Set by a sign-in. }
    sessionHeader: { type: apiKey, in: header, name: X-Session, description: The `half` that a sign-in returned. }
  responses:
    Problem:
      description: An error
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/ProblemDetails" }
  # The fields that hold a document with a format of its own.
  schemas:
    DecisionsOfNode:
      properties:
        lines: { description: "Records in the format that `understudy instance replay` reads" }
    FormView:
      properties:
        tree: { description: "The submitted YAML as JSON, valid or not" }
    GroupTree:
      properties:
        group: { description: "A group file; its keys are in docs/reference/group-file.md" }
    ProtectRequest:
      properties:
        probe: { description: "A probe as in docs/reference/group-file.md; empty for none" }
        database: { description: "A database as in docs/reference/group-file.md; empty for none" }
    NoticesView:
      properties:
        settings: { description: "The alert settings; their keys are in docs/operate/alerts.md" }
    Phrase:
      properties:
        values: { description: "The arguments of the message: each a text, or a Phrase" }
    Wanted:
      properties:
        settings: { description: "The alert settings; their keys are in docs/operate/alerts.md" }
