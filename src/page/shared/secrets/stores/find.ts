import { isMap, isScalar, parseAllDocuments } from 'yaml'
import { isCodeFile, isEnvFile, isSecretFile, isSecretName } from './names.ts'

/** A value that may be a secret, and its offset in the text. */
export interface Candidate {
  /** Its variable or header, or else what it is. Never a part of the value. */
  name: string
  value: string
  at: number
  /** For a value in base64: whether it is a user's name and password, or any other secret. */
  encodes?: 'account' | 'secret'
}

const VALUE = String.raw`(?:"(?<double>(?:[^"\\\n]|\\.)*)"|'(?<single>[^'\n]*)'|(?<bare>[^\s"'].{0,4000}))`
const ANY_NAME = String.raw`(?<![\w.-])(?<name>[\w.-]{1,80})`
/** Skips most names early, or a long line of data would be read again for each of them. */
const NAME = String.raw`(?<![\w.-])(?=[\w.-]{0,80}(?:pass|pw|secret|token|key|cred|auth))${ANY_NAME}`

/** The ways to give a name a value. Each only looks ahead at the value, which may hold further names. */
const ASSIGNMENTS = [
  // YAML, JSON, .env, headers, queries, `${NAME:-default}` and Python, where the name may have a type.
  String.raw`${NAME}(?=["']?\]?(?:: \w+ =|[ \t]*(?::-|[=!]=|[:=]))[ \t]*(?:b(?=["']))?${VALUE})`,
  // A pair of arguments, as in os.getenv("NAME", "default").
  String.raw`\(["']${NAME}(?=["'],\s*(?=["'])${VALUE})`,
  // A variable of a pod.
  String.raw`\bname["']?: *["']?${NAME}(?=["']?[\s,]+["']?value["']?: *${VALUE})`,
  // A Dockerfile's variable, an option of a command, and SQL.
  String.raw`^ENV +${NAME}(?= +${VALUE})`,
  String.raw`(?<![\w-])--(?:require)?(?<name>[\w-]{2,80})(?=(?: +|", *)(?!-)${VALUE})`,
  String.raw`\b(?<name>PASSWORD)(?= +(?=')${VALUE})`,
].map((source) => new RegExp(source, 'dgim'))

const ENV_LINE = new RegExp(String.raw`^[ \t#]*(?:export +)?${ANY_NAME}[ \t]*=[ \t]*${VALUE}`, 'dgm')
/** What a .env file has besides secrets: numbers, words, paths, and the addresses of the lab's own services. */
const SETTING = /^([\d.:,-]{1,9}[a-z]{0,2}|[a-z_/, -]{1,24}|[\w+]+:\/\/([^@\s]*@)?[\w-]*(:\d+)?(\/\S*)?|[\w-]+:\d+)$/i

const PUBLIC_INDEXES = String.raw`(?:pypi\.org|files\.pythonhosted\.org|download\.pytorch\.org)\b`
const INDEX = String.raw`(?:index[-_]url|INDEX(?:_URL)?|find-links|^-i|registry|\.(?:index|source)\]\][^[]{0,200}?url)`
const PRIVATE_IP = String.raw`(?:10\.\d+|192\.168|172\.(?:1[6-9]|2\d|3[01]))\.\d+\.\d+`

/** Secrets that their form gives away, under any name. */
const SHAPES: [name: string, pattern: RegExp, encodes?: 'account'][] = [
  ['the password in an address', /:\/\/[^\s/:@]*:(?<value>[^\s/"']+)@/dg],
  ['the token in an address', /https?:\/\/(?<value>[^\s/:@"']{12,})@/dg],
  ['a bearer token', /\bBearer +(?<value>(?![a-z]{1,15}\b)[\w.~+/-]+=*)/dg],
  ['a user’s password', /\bBasic +(?<value>[A-Za-z\d+/]{4,}=*)/dg, 'account'],
  ['a signed token', /\b(?<value>eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]{8,})/dg],
  [
    'a provider’s key',
    /\b(?<value>(?:gh[pousr]_|github_pat_|glpat-|sk-|[rs]k_(?:live|test)_|whsec_|xox[a-z]-|hf_|pypi-|AIza|A[KS]IA)(?=[\w-]*[A-Z\d])[\w-]{16,})/dg,
  ],
  ['a webhook’s address', /(?:hooks\.slack\.com\/services|discord\.com\/api\/webhooks)\/(?<value>[\w/-]+)/dg],
  [
    'a private package index',
    new RegExp(
      String.raw`${INDEX}["' =:]+https?://(?:[^\s/@]*@)?(?!${PUBLIC_INDEXES})(?<value>[^\s"'@]+)(?![^\s"'])`,
      'dgm',
    ),
  ],
  [
    'a private address',
    /(?<=:\/\/|@|(?:HOST|host|image)["']?[ :=]+["']?|FROM +)(?!(?:host\.docker|metadata\.google)\.)(?<value>(?:[\w-]+\.)+(?:internal|intranet|corp|lan))(?![\w.-])/dg,
  ],
]
const PRIVATE_HOST = new RegExp(String.raw`(?<=://|@)(?<value>${PRIVATE_IP})`, 'dg')

/** Finds what may be secret in a text, by names and by forms. `path` is '' if the text is not a file. */
export function findCandidates(text: string, path: string): Candidate[] {
  return [
    ...findAssigned(text, path),
    ...(isEnvFile(path) ? findInEnvFile(text) : []),
    ...(/\.(ya?ml|json)$/.test(path) ? findInManifests(text) : []),
    ...findLiterals(text),
    ...findCookies(text),
    ...SHAPES.flatMap(([name, pattern, encodes]) => findAll(text, pattern, name, encodes)),
    // A request from the page goes to the lab, whose own addresses are private ones.
    ...(path === '' ? [] : findAll(text, PRIVATE_HOST, 'a private address')),
    ...findPrivateKeys(text),
    ...(isSecretFile(path) && !text.includes('-----BEGIN') ? findLines(text, 0, 'the whole file') : []),
  ]
}

const findAll = (text: string, pattern: RegExp, name: string, encodes?: Candidate['encodes']): Candidate[] =>
  Array.from(text.matchAll(pattern), ({ groups, indices }) => ({
    name,
    value: groups!['value']!,
    at: indices!.groups!['value']![0],
    ...(encodes && { encodes }),
  }))

const shift = (found: Candidate[], by: number): Candidate[] => found.map((one) => ({ ...one, at: one.at + by }))

const findLines = (text: string, offset: number, name: string): Candidate[] =>
  shift(findAll(text, /(?<value>\S(?:.*\S)?)/dg, name), offset)

/** Returns the value of a match of VALUE. One without quotes ends at a comment, or where its list or query goes on. */
function readValue({ groups, indices, input, index }: RegExpExecArray): Candidate & { isBare: boolean } {
  const kind = ['double', 'single', 'bare'].find((one) => groups![one] !== undefined)!
  const [name, value, [at]] = [groups!['name']!, groups![kind]!, indices!.groups![kind]!]
  if (kind !== 'bare') return { name, value, at, isBare: false }
  const ownsLine = /(^|\n)[ \t#-]*(export +|ENV +)?$/.test(input.slice(Math.max(0, index - 80), index))
  const isForm = /^[^\s&]*(&\w+=[^\s&]*)+$/.test(value)
  return { name, value: value.split(ownsLine && !isForm ? /\s+#|\s*$/ : /[\s"'`&,;)\]}]/)[0]!, at, isBare: true }
}

function findAssigned(text: string, path: string): Candidate[] {
  const isCode = isCodeFile(path)
  const isProse = isCode || path.endsWith('.md')
  return ASSIGNMENTS.flatMap((pattern) => [...text.matchAll(pattern)]).flatMap((match) => {
    if (!isSecretName(match.groups!['name']!, isCode)) return []
    const { isBare, ...found } = readValue(match)
    const [scheme = ''] = /^(Bearer|Basic|Token) +/i.exec(found.value) ?? []
    const value = found.value.slice(scheme.length)
    // In code, a value without quotes is an expression, and one with spaces is a message.
    const isText = isProse && (/\s/.test(value) || (isBare && (isCode || !/^[A-Z\d_]+$/.test(found.name))))
    const isStructure = isBare && (path.endsWith('.json') || /^[[{|>&*!]/.test(value))
    return isText || isStructure || /^Basic/i.test(scheme) ? [] : [{ ...found, value, at: found.at + scheme.length }]
  })
}

/** A .env file is where people keep what must not be committed, under any name. */
const findInEnvFile = (text: string): Candidate[] =>
  [...text.matchAll(ENV_LINE)].flatMap((match) => {
    const { name, value, at } = readValue(match)
    // The rest of an address is replaced, so that a library still knows its kind.
    const [scheme = ''] = /^[\w+]+:\/\//.exec(value) ?? []
    return SETTING.test(value) ? [] : [{ name, value: value.slice(scheme.length), at: at + scheme.length }]
  })

/** Every value of a Kubernetes Secret, whatever its key. */
function findInManifests(text: string): Candidate[] {
  if (!/\bkind["']?: *["']?Secret\b/.test(text)) return []
  const secrets = parseAllDocuments(text).filter((document) => document.get('kind') === 'Secret')
  return secrets.flatMap((document) =>
    (['data', 'stringData'] as const).flatMap((field) => {
      const values = document.get(field)
      return (isMap(values) ? values.items : []).flatMap(({ key, value }) => {
        if (!isScalar(value) || !value.range) return []
        const written = text.slice(value.range[0], value.range[1])
        const [opening = ''] = /^(["']|[|>].*\n)/.exec(written) ?? []
        const inner = written.slice(opening.length, opening.length === 1 ? -1 : undefined)
        const lines = findLines(inner, value.range[0] + opening.length, String(key))
        if (field === 'data') return lines.map((line): Candidate => ({ ...line, encodes: 'secret' }))
        // A script or a file of settings names its own secrets, and has to stay usable.
        const isScript = (line: string) => opening.length > 1 && /\s/.test(line)
        return lines.filter((line) => !isLabAddress(line.value) && !isScript(line.value))
      })
    }),
  )
}

/** The password in such an address is found by its form, and the rest is needed to run the lab. */
export const isLabAddress = (value: string): boolean => value.includes('://') && SETTING.test(value)

/** The values of `kubectl create secret`, and of Kustomize's `secretGenerator`. */
function findLiterals(text: string): Candidate[] {
  const places = text.matchAll(/\bcreate secret\b.*|^secretGenerator:.*(?:\r?\n[ -].*)*/gm)
  return [...places].flatMap(({ 0: place, index }) =>
    shift(
      findAll(place, /(?:literal[= ]|- |[[,] ?)["']?[\w.-]+=(?<value>[^\s"',\]]+)/dg, 'a Secret’s value'),
      index,
    ).filter(({ value }) => !isLabAddress(value)),
  )
}

const findCookies = (text: string): Candidate[] =>
  [...text.matchAll(/^cookie:.*/gim)].flatMap(({ 0: header, index }) =>
    shift(findAll(header, /=(?<value>[^\s;]{8,})/dg, 'a cookie'), index),
  )

const findPrivateKeys = (text: string): Candidate[] =>
  findAll(text, /PRIVATE KEY(?: BLOCK)?-----(?<value>[^]{1,20000}?)-----END/dg, '').flatMap(({ value, at }) =>
    // In JSON, the lines are separated by \n.
    shift(findAll(value, /(?<=\s|\\n)(?<value>[A-Za-z\d+/]+=*)/dg, 'a private key'), at),
  )
