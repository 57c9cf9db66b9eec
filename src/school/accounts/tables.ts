import type { Generated } from 'kysely'

/** The ways into accounts. A `browser` is its name for people, such as "Firefox on Linux". */
export interface AccountTables {
  passkeys: {
    id: string
    user_id: string
    public_key: Uint8Array
    counter: number
    created_at: Date
    browser: Generated<string>
    used_at: Date | null
  }
  /** A WebAuthn ceremony that has begun. `user_id` is the account that a new passkey is for. */
  challenges: { challenge: string; user_id: string | null; expires_at: Date }
  recovery_codes: { hash: string; user_id: string }
  /** `browser` and `used_at` are known from the session's first request on. */
  sessions: {
    hash: string
    id: Generated<string>
    user_id: string
    expires_at: Date
    is_short: Generated<boolean>
    /** Null for a session from before release 1.2. */
    signed_in_at: Date | null
    browser: Generated<string>
    used_at: Date | null
  }
  passwords: { user_id: string; username: string; hash: string }
  /** Recent attempts that have not succeeded. `source_hash` stands for the username together with an address. */
  password_attempts: { username_hash: string; source_hash: string; at: Date }
  /** At most one row. */
  oidc_provider: {
    is_only: Generated<boolean>
    name: string
    issuer: string
    client_id: string
    client_secret: string
    scopes: string
    number_claim: string
    /** What follows the address of the provider's metadata, such as `?appid=...`. */
    discovery_query: string
    /** In lower case, separated by spaces. */
    domains: string
    is_domain_required: boolean
  }
  /** A sign-in at the provider that has begun. `session_hash`: the session to whose account it is to be linked. */
  oidc_logins: {
    proof_hash: string
    state: string
    nonce: string
    code_verifier: string
    session_hash: string | null
    /** On a shared computer, when the sign-in began. */
    fresh_since: Date | null
    expires_at: Date
  }
  oidc_identities: { user_id: string; issuer: string; subject: string; directory_id: string | null }
}
