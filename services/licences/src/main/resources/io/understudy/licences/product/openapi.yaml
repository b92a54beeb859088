openapi: 3.0.3
info:
  title: Understudy licence server
  version: "1"
  description: >
    What products say to the licence server. Every request may be repeated and has its effect once.
    After no answer, or a status from 500 on, send the very same request again, with growing pauses.
    Any other refusal is final. A product makes its identity and its secret itself, and writes them
    to its disk before its first request; so it does with number and mark of each report.
security:
  - secret: []
paths:
  /v1/registrations/{identity}:
    parameters:
      - $ref: "#/components/parameters/identity"
    put:
      summary: Register
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token, product]
              properties:
                token: { type: string, description: A registration token of the account }
                product: { type: string }
                account: { type: string, description: If given it must be that of the token }
                host: { type: string }
                version: { type: string }
                time: { $ref: "#/components/schemas/time" }
      responses:
        "200": { $ref: "#/components/responses/answer" }
        default: { $ref: "#/components/responses/problem" }
    delete:
      summary: Leave; the identity is never used again
      description: >
        An outdated copy of the product is refused with IDENTITY_CLONED. Without "number" the server
        cannot tell a copy from the original, so a later report revives the registration.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                number: { type: integer, format: int64, description: Of the last report; 0 if none }
                mark: { type: string, description: Of that report if it is not acknowledged }
                host: { type: string }
      responses:
        "200": { $ref: "#/components/responses/answer" }
        default: { $ref: "#/components/responses/problem" }
  /v1/registrations/{identity}/reports/{number}:
    parameters:
      - $ref: "#/components/parameters/identity"
      - name: number
        in: path
        required: true
        description: 1 for the first report, then one more, once the last is acknowledged
        schema: { type: integer, format: int64, minimum: 1 }
    put:
      summary: Report how many licences are in use; it renews too
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [mark, used]
              properties:
                mark: { type: string, description: "Random, new for each report" }
                used: { type: integer, minimum: 0, maximum: 1000000 }
                host: { type: string }
                time: { $ref: "#/components/schemas/time" }
      responses:
        "200": { $ref: "#/components/responses/answer" }
        default: { $ref: "#/components/responses/problem" }
  /v1/registrations/{identity}/renewal:
    parameters:
      - $ref: "#/components/parameters/identity"
    post:
      summary: Renew, and learn how the account stands
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                time: { $ref: "#/components/schemas/time" }
      responses:
        "200": { $ref: "#/components/responses/answer" }
        default: { $ref: "#/components/responses/problem" }
  /v1/activations/{node}/{product}:
    get:
      summary: Whether a node of this pair has a licence for a product that runs on it
      security: []
      parameters:
        - { name: node, in: path, required: true, schema: { type: string } }
        - { name: product, in: path, required: true, schema: { type: string } }
      responses:
        "200":
          description: It has
          content:
            application/json:
              schema:
                type: object
                properties:
                  role: { type: string, enum: [MAIN, STANDBY] }
                  ends: { type: string, description: "The last day; empty: no end" }
                  quantity: { type: integer, format: int64, description: "What its authorisation codes grant today; 0: issued without codes" }
                  quantityEnds: { type: string, description: "The last day of that quantity; empty if it never falls" }
                  nextQuantity: { type: integer, format: int64, description: "The quantity after that day" }
        default: { $ref: "#/components/responses/problem" }
components:
  securitySchemes:
    secret: { type: http, scheme: bearer, description: 32 to 200 random letters and digits }
  parameters:
    identity:
      name: identity
      in: path
      required: true
      schema: { type: string, pattern: "^[A-Za-z0-9._-]{8,64}$" }
  schemas:
    time:
      type: string
      format: date-time
      description: The product's clock. Nothing is reckoned by it; a difference is told.
  responses:
    answer:
      description: It is on the disks, and stays through a failover
      content:
        application/json:
          schema:
            type: object
            properties:
              account: { type: string }
              url: { type: string, description: Where to call from now on if it answers }
              renewSeconds: { type: integer, description: When to renew or report again }
              lapseSeconds: { type: integer, description: After so long a silence it counts no more }
              clockOffSeconds: { type: integer, description: "Ahead, or behind if negative; 0 below 5 minutes" }
              standing:
                type: object
                properties:
                  product: { type: string }
                  state: { type: string, enum: [COVERED, GRACE, OVERDUE] }
                  registered: { type: integer }
                  used: { type: integer }
                  entitled: { type: integer }
                  reports: { type: integer }
                  overSince: { type: string }
                  graceEnds: { type: string }
                  features: { type: array, items: { type: string } }
    problem:
      description: Refused; nothing was counted
      content:
        application/problem+json:
          schema:
            type: object
            properties:
              status: { type: integer }
              detail: { type: string }
              next: { type: string }
              code:
                type: string
                enum:
                  - MALFORMED
                  - NO_SUCH_PATH
                  - TOKEN_UNKNOWN
                  - TOKEN_EXPIRED
                  - TOKEN_USED_UP
                  - TOKEN_OF_OTHER_ACCOUNT
                  - TOKEN_OF_OTHER_PRODUCT
                  - ACCOUNT_CLOSED
                  - NAME_DIFFERS
                  - IDENTITY_TAKEN
                  - IDENTITY_CLONED
                  - NOT_REGISTERED
                  - HAS_LEFT
                  - NOT_ACTIVATED
                  - SITE_UNKNOWN
                  - NOT_NOW
