import * as oidc from 'openid-client'
import { getErrorMessage } from '../../../lib/error-message.ts'
import type { Tables } from '../../database/tables.ts'

type Client = Pick<Tables['oidc_provider'], 'issuer' | 'client_id' | 'client_secret'>
type Registered = Omit<Tables['oidc_provider'], 'is_only'>
type Checks = Pick<Tables['oidc_logins'], 'state' | 'nonce' | 'code_verifier'>

/** Somebody whom the provider has signed in. What it has not said, or not verified, is ''. */
export interface Identity {
  issuer: string
  subject: string
  name: string
  email: string
  studentNumber: string
}

export const CALLBACK = '/oidc/callback'
const TIMEOUT_S = 10

/** Providers differ in how they decode a secret in a header, so it goes into the body wherever that is allowed. */
const authentication =
  (secret: string): oidc.ClientAuth =>
  (server, ...request) =>
    (server.token_endpoint_auth_methods_supported?.includes('client_secret_post')
      ? oidc.ClientSecretPost(secret)
      : oidc.ClientSecretBasic(secret))(server, ...request)

/** Reads the provider's addresses anew each time, so that they and its keys can change. */
function discover({ issuer, client_id, client_secret }: Client): Promise<oidc.Configuration> {
  const url = new URL(issuer)
  // Only a provider on this machine can be registered without HTTPS.
  const execute = [oidc.enableNonRepudiationChecks, ...(url.protocol === 'http:' ? [oidc.allowInsecureRequests] : [])]
  return oidc.discovery(url, client_id, undefined, authentication(client_secret), { execute, timeout: TIMEOUT_S })
}

/** Returns the issuer that the provider at an address says it is. */
export async function discoverIssuer(client: Client): Promise<string> {
  const document = `${client.issuer.replace(/\/$/, '')}/.well-known/openid-configuration`
  return (await discover({ ...client, issuer: document })).serverMetadata().issuer
}

/** `isFresh`: the provider has to ask who is there, even if somebody is signed in to it in this browser. */
export async function authorisationUrl(
  provider: Registered,
  origin: string,
  { state, nonce, code_verifier }: Checks,
  isFresh: boolean,
): Promise<string> {
  return oidc.buildAuthorizationUrl(await discover(provider), {
    redirect_uri: origin + CALLBACK,
    scope: `openid profile email ${provider.scopes}`.trim(),
    state,
    nonce,
    code_challenge: await oidc.calculatePKCECodeChallenge(code_verifier),
    code_challenge_method: 'S256',
    ...(isFresh && { prompt: 'login' }),
  }).href
}

/** Exchanges the code in `query`, with which the browser has come back. No token is kept. */
export async function exchangeCodeForIdentity(
  provider: Registered,
  origin: string,
  login: Checks,
  query: string,
): Promise<Identity> {
  const config = await discover(provider)
  const checks = { expectedState: login.state, expectedNonce: login.nonce, pkceCodeVerifier: login.code_verifier }
  const tokens = await oidc.authorizationCodeGrant(config, new URL(`${origin}${CALLBACK}?${query}`), checks)
  const token = tokens.claims()!
  const isComplete = ['name', 'email', 'email_verified', provider.number_claim || 'sub'].every((name) => name in token)
  const sources: Record<string, unknown>[] = [token]
  if (!isComplete && config.serverMetadata().userinfo_endpoint !== undefined)
    sources.push(await oidc.fetchUserInfo(config, tokens.access_token, token.sub))
  const claim = (name: string): string => sources.map((source) => textOf(source[name])).find(Boolean) ?? ''
  const fullName = claim('name') || `${claim('given_name')} ${claim('family_name')}`.trim()
  return {
    issuer: token.iss,
    subject: token.sub,
    name: fullName || claim('preferred_username') || claim('email'),
    email: textOf(sources.find((source) => String(source['email_verified']) === 'true')?.['email']),
    studentNumber: claim(provider.number_claim),
  }
}

/** A directory's attributes often arrive as lists of one value. */
function textOf(claim: unknown): string {
  const value: unknown = Array.isArray(claim) ? claim[0] : claim
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

const REFUSALS = new Map([
  ['access_denied', 'the sign-in was cancelled or not allowed'],
  ['invalid_client', 'it does not accept the school’s client ID or secret'],
])

/** Says why a step has failed. It leaves out the provider's own descriptions, which might quote the secret. */
export function describeOidcError(error: unknown): string {
  if (error instanceof oidc.WWWAuthenticateChallengeError) return 'it does not accept the school’s credentials'
  if (error instanceof oidc.ResponseBodyError || error instanceof oidc.AuthorizationResponseError)
    return REFUSALS.get(error.error) ?? `it reports “${error.error.slice(0, 60)}”`
  const cause = error instanceof Error ? error.cause : undefined
  if (cause instanceof Response) return `${getErrorMessage(error)} (HTTP ${cause.status})`
  return getErrorMessage(cause instanceof Error ? cause : error)
}
