import type { NetworkProbe } from '../../contract/lab.ts'

/**
 * The plain request or connection that a command makes to its own service, which the kernel can make by itself: curl,
 * wget, python -c with a URL, or nc. null for any other command.
 */
export function parseNetworkProbe([path = '', ...args]: readonly string[], service: string): NetworkProbe | null {
  const program = path.split('/').at(-1)
  if (program === 'curl' || program === 'wget') return httpProbe(program, args, service)
  if (program === 'python' || program === 'python3') return pythonProbe(args, service)
  return program === 'nc' || program === 'ncat' || program === 'netcat' ? tcpProbe(args, service) : null
}

/** Options of curl and wget whose value must not be mistaken for the URL. */
const WITH_VALUE = new Set([
  '-o',
  '-m',
  '-T',
  '-O',
  '-t',
  '-w',
  '--output',
  '--max-time',
  '--timeout',
  '--tries',
  '--write-out',
  '--connect-timeout',
  '--retry',
  '--output-document',
])
const NOT_A_PLAIN_GET = /^(-X|--request|-d|--data|--json|--post-data|-H|--header|-u|--user)/

function httpProbe(program: string, args: string[], service: string): NetworkProbe | null {
  const urls: string[] = []
  const has = (short: string, ...long: string[]): boolean =>
    args.some((arg) => long.includes(arg) || (/^-[a-zA-Z]+$/.test(arg) && arg.includes(short)))
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!
    if (NOT_A_PLAIN_GET.test(arg)) return null
    if (WITH_VALUE.has(arg)) i++
    else if (!arg.startsWith('-')) urls.push(arg)
  }
  if (urls.length !== 1) return null
  // curl succeeds with any answer, unless an option makes it fail. GNU wget's --spider sends HEAD.
  const isHead = program === 'wget' ? args.includes('--spider') : has('I', '--head')
  const isAny = program === 'curl' && !has('f', '--fail', '--fail-with-body')
  return fromUrl(/^[a-z]+:\/\//i.test(urls[0]!) ? urls[0]! : `http://${urls[0]}`, service, {
    ...(isHead ? { method: 'HEAD' } : {}),
    ...(isAny ? { any: true } : {}),
  })
}

function pythonProbe(args: string[], service: string): NetworkProbe | null {
  const code = args[0] === '-c' ? (args[1] ?? '') : ''
  const url = /(['"])(https?:\/\/[^'"]+)\1/.exec(code)?.[2]
  // Code that looks at the body has to run.
  if (url === undefined || /\.(json\(|text\b|content\b)|json\.load|\bin\b.*\.read\(/.test(code)) return null
  // HTTPX2 and requests raise no error for a status, unless the program asks for it.
  const isAny =
    /\b(httpx2?|requests)\b/.test(code) && !/raise_for_status|status_code|is_success|\.ok\b|assert/.test(code)
  return fromUrl(url, service, isAny ? { any: true } : {})
}

function tcpProbe(args: string[], service: string): NetworkProbe | null {
  const plain: string[] = []
  for (let i = 0; i < args.length; i++) {
    if (/^-[a-z]*w$/.test(args[i]!)) i++
    else if (!args[i]!.startsWith('-')) plain.push(args[i]!)
  }
  const [host = '', port = ''] = plain
  if (plain.length !== 2 || !/^\d+$/.test(port)) return null
  return isSelf(host, service) ? { kind: 'tcp', port: Number(port) } : null
}

function fromUrl(text: string, service: string, how: { method?: 'HEAD'; any?: true }): NetworkProbe | null {
  const match = /^(https?):\/\/(\[[^\]]+\]|[^/:?#]+)(?::(\d+))?([/?][^#]*)?/i.exec(text)
  if (!match) return null
  const [, scheme = '', host = '', port, path = '/'] = match
  if (scheme.toLowerCase() === 'https') return null
  if (!isSelf(host, service)) return null
  return { kind: 'http', port: Number(port ?? 80), path: path.startsWith('/') ? path : `/${path}`, ...how }
}

const isSelf = (host: string, service: string): boolean =>
  ['localhost', '127.0.0.1', '0.0.0.0', '[::1]', '::1', service].includes(host)
