/** The ways into a school's accounts. Times are in ms since 1970. */

/** NIST SP 800-63B asks for 15 characters where a password is the only factor. */
export const PASSWORD_LENGTH = { least: 15, most: 256 } as const

/** [SC72] All that signs somebody in to an account. A `browser` is '' and a `used` is null if it is not known. */
export interface SignInMethods {
  /** This session first, then by their last use. */
  sessions: { id: string; browser: string; used: number | null; isCurrent: boolean; isShort: boolean }[]
  /** `browser`: the one that made it. */
  passkeys: { id: string; browser: string; created: number; used: number | null }[]
  /** Null without a password. */
  username: string | null
  /** How many are unused. */
  recoveryCodes: number
  /** Null if the school has none. */
  provider: { name: string; isLinked: boolean } | null
  /** [SC141] Nothing but recovery codes can sign them in. */
  hasOnlyCodes: boolean
  /** [SC140] They have signed in within the last minutes. */
  canChange: boolean
}

/** [SC71] The college's OpenID provider, as its owner has registered it. The client's secret is never sent. */
export interface Provider {
  /** What people call it. */
  name: string
  issuer: string
  clientId: string
  /** Asked for in addition to `openid profile email`, and separated by spaces. */
  scopes: string
  /** The claim that holds a student number; '' for none. */
  numberClaim: string
  /** The college's email domains, separated by spaces. Addresses there count as verified. */
  domains: string
  /** Accounts outside those domains are refused. */
  isDomainRequired: boolean
}

/** A sign-in at the provider that has begun. Only the tab that has the `proof` can finish it. */
export interface ProviderLogin {
  url: string
  proof: string
}
