/** Splits `apiKey`, `X-Api-Key` and `API_KEY` alike. */
const toSnakeCase = (name: string): string =>
  name
    .replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_')
    .replaceAll(/[.-]/g, '_')
    .toLowerCase()

/** What may follow the telling word. Anything else, as in `TOKEN_URL` or `secretName`, is about a secret. */
const ENDING = /(_?\d+|_(id|base|base64|b64|hash|value|old|new|next|previous|prod|production|live|staging|dev|test))+$/
const SECRET = /(password|passwd|passphrase|secret|token|apikey|credentials?|(^|_)(pass|pwd|pw|auth|authorization))$/
const SECRET_KEY =
  /(^|_)(api|access|private|secret|signing|encryption|auth|jwt|license|master|client|subscription)_key$/
const OTHER_KEY = /(idempotency|routing|partition|cache|primary|foreign|sort|public|lock|stream|queue)_key$/

/** Whether a variable, field or header of this name holds a secret. In code, most keys are those of a dictionary. */
export function isSecretName(name: string, isCode: boolean): boolean {
  const words = toSnakeCase(name).replace(ENDING, '')
  if (SECRET.test(words) || SECRET_KEY.test(words)) return true
  return !isCode && /^[A-Z\d_]+$/.test(name) && words.endsWith('_key') && !OTHER_KEY.test(words)
}

export const isEnvFile = (path: string): boolean => /(^|\/)(\.env(rc|[._-][^/]*)?|[^/]+\.env)$/.test(path)

export const isCodeFile = (path: string): boolean => /\.(pyi?|[cm]?[jt]s|html|sql|proto|graphql|diff)$/.test(path)

/** Whether the whole of a file is a secret, such as those that Compose mounts under `secrets:`. */
export function isSecretFile(path: string): boolean {
  const [, stem] = /(?:^|\/)([\w-]+)(?:\.txt)?$/.exec(path) ?? []
  if (stem !== undefined && (isSecretName(stem, false) || /(^|\/)\.?secrets?\//.test(path))) return true
  return /\.(key|secret|p12|pfx|jks|keystore)$/.test(path)
}
