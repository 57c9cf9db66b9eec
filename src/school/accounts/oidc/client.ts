import * as oidc from 'openid-client'
import { getErrorMessage } from '../../../lib/error-message.ts'
import type { Tables } from '../../database/tables.ts'
import { isGoogle, listDomains, readIdentity, type Identity, type Registered } from './claims.ts'

type Client = Pick<Registered, 'issuer' | 'discovery_query' | 'client_id' | 'client_secret'>
type Checks = Pick<Tables['oidc_logins'], 'state' | 'nonce' | 'code_verifier'>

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
function readMetadata({ issuer, discovery_query, client_id, client_secret }: Client): Promise<oidc.Configuration> {
  const url = new URL(`${issuer.replace(/\/$/, '')}/.well-known/openid-configuration${discovery_query}`)
  // Only a provider on this machine can be registered without HTTPS.
  const execute = [oidc.enableNonRepudiationChecks, ...(url.protocol === 'http:' ? [oidc.allowInsecureRequests] : [])]
  return oidc.discovery(url, client_id, undefined, authentication(client_secret), { execute, timeout: TIMEOUT_S })
}

/** Returns the issuer that the provider at an address says it is. */
export const discoverIssuer = async (client: Client): Promise<string> =>
  (await readMetadata(client)).serverMetadata().issuer

async function discover(client: Client): Promise<oidc.Configuration> {
  const config = await readMetadata(client)
  if (config.serverMetadata().issuer !== client.issuer) throw new Error('the provider’s issuer has changed')
  return config
}

/** Google does not ask for a password on request, and says when it last did only if that claim is asked for. */
const askForFreshLogin = (provider: Registered): Record<string, string> => ({
  prompt: 'login',
  max_age: '0',
  ...(isGoogle(provider) && { claims: JSON.stringify({ id_token: { auth_time: { essential: true } } }) }),
})

/** `isFresh`: the provider has to ask who is there, even if somebody is signed in to it in this browser. */
export async function authorisationUrl(
  provider: Registered,
  origin: string,
  { state, nonce, code_verifier }: Checks,
  isFresh: boolean,
): Promise<string> {
  const [domain, ...others] = listDomains(provider)
  return oidc.buildAuthorizationUrl(await discover(provider), {
    redirect_uri: origin + CALLBACK,
    scope: `openid profile email ${provider.scopes}`.trim(),
    state,
    nonce,
    code_challenge: await oidc.calculatePKCECodeChallenge(code_verifier),
    code_challenge_method: 'S256',
    ...(isFresh && askForFreshLogin(provider)),
    // Google's account chooser then offers only the college's accounts.
    ...(isGoogle(provider) && provider.is_domain_required && { hd: others.length === 0 ? domain! : '*' }),
  }).href
}

/**
 * Exchanges the code in `query`, with which the browser has come back. No token is kept. `userInfoProblem`: why details
 * that a new member needs may be missing.
 */
export async function exchangeCodeForIdentity(
  provider: Registered,
  origin: string,
  login: Checks,
  query: string,
): Promise<Identity & { userInfoProblem?: string }> {
  const config = await discover(provider)
  const checks = { expectedState: login.state, expectedNonce: login.nonce, pkceCodeVerifier: login.code_verifier }
  const tokens = await oidc.authorizationCodeGrant(config, new URL(`${origin}${CALLBACK}?${query}`), checks)
  const token = tokens.claims()!
  const fromToken = readIdentity(provider, token, {})
  const isComplete =
    fromToken.name !== '' && fromToken.email !== '' && (provider.number_claim === '' || fromToken.studentNumber !== '')
  if (isComplete || config.serverMetadata().userinfo_endpoint === undefined) return fromToken
  try {
    return readIdentity(provider, token, await oidc.fetchUserInfo(config, tokens.access_token, token.sub))
  } catch (error) {
    // Entra ID's endpoint has nothing that its ID token lacks.
    return fromToken.directoryId === null ? { ...fromToken, userInfoProblem: describeOidcError(error) } : fromToken
  }
}

const REFUSALS = new Map([
  ['access_denied', 'the sign-in was cancelled or not allowed'],
  ['invalid_client', 'the provider rejected the school’s client ID or secret'],
])

/** Says why a step has failed. It leaves out the provider's own descriptions, which might quote the secret. */
export function describeOidcError(error: unknown): string {
  if (error instanceof oidc.WWWAuthenticateChallengeError) return 'the provider rejected the school’s credentials'
  if (error instanceof oidc.ResponseBodyError || error instanceof oidc.AuthorizationResponseError)
    return REFUSALS.get(error.error) ?? `it reports “${error.error.slice(0, 60)}”`
  const cause = error instanceof Error ? error.cause : undefined
  if (cause instanceof Response) return `${getErrorMessage(error)} (HTTP ${cause.status})`
  return getErrorMessage(cause instanceof Error ? cause : error)
}
