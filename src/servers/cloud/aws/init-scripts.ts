import { awsServices, describeLackingAws, type AwsCall, type AwsService } from '../../../contract/aws.ts'
import { dryRunCommand } from '../../../shell/dry-run.ts'
import { Disk } from '../../../shell/system/disk.ts'
import { readShorthand } from './shorthand.ts'
import { limitationText } from '../../../shell/system/errors.ts'

/** LocalStack runs these scripts when it is ready. Source: https://docs.localstack.cloud/references/init-hooks/ */
const PLACE = /^\/etc\/localstack\/init\/ready\.d\/[^/]+\.sh$/
/** Options of the command itself: they say where AWS is, and how to print. Those in the second list have no value. */
const OWN =
  /^--(endpoint-url|region|output|profile|query|color|ca-bundle|cli-(?:read-timeout|connect-timeout|binary-format))(?:=([^]*))?$/
const OWN_FLAG = /^--(no-cli-pager|no-verify-ssl|no-sign-request|no-paginate|debug)$/

/** Options that are numbers, and those that are switched on or off. */
const NUMBER = /(Seconds|Size|Timeout|Units|Attempts|Executions|Concurrency|Factor|Messages|Limit)$/
const SWITCH = /Enabled$/
/** Options with one structure, and the ones among them whose values are all texts. */
const STRUCTURES =
  /^(Attributes|tags|Message(System)?Attributes|ProvisionedThroughput|ScalingConfig|DestinationConfig|FilterCriteria|\w+Specification|Item|Key|ExpressionAttribute(Names|Values)|RequestItems)$/
const TEXTS = /^(Attributes|tags|ExpressionAttributeNames)$/
/** Options with one or more structures or texts. */
const LISTS =
  /^(AttributeDefinitions|KeySchema|(Global|Local)SecondaryIndex(es|Updates)|\w*Entries|TransactItems|Tags|TagKeys|(Message(System)?)?AttributeNames|FunctionResponseTypes)$/
/** Options whose names are not written as their parameters are. */
const NAMES: Readonly<Record<string, string>> = { Uuid: 'UUID', SseSpecification: 'SSESpecification' }

/**
 * The calls in a container's scripts: lines such as `awslocal sqs create-queue --queue-name orders`. `problem` hears of
 * what cannot be read.
 */
export function parseInitCalls(
  texts: Readonly<Record<string, string>>,
  environment: Record<string, string>,
  problem: (text: string) => void,
): AwsCall[] {
  return Object.keys(texts)
    .filter((path) => PLACE.test(path))
    .sort()
    .flatMap((path) => {
      const boot = { argv: ['bash', path], env: environment, cwd: '/', hasEveryProgram: true as const }
      const { programs, complaints, exit, lastError } = dryRunCommand(boot, new Disk(texts, 0), Infinity)
      for (const one of complaints) problem(`${path}, line ${one.place?.line ?? 1}: ${limitationText(one)}`)
      if (exit?.code !== 0 && complaints.length === 0)
        problem(
          `${path}: ${exit ? (exit.limit ?? `it ended with ${exit.code}${lastError && `: ${lastError}`}`) : 'it never ends'}`,
        )
      return programs.flatMap(({ argv, env, routes, place }) => {
        // The calls are made later, so the script has had no output from them.
        if (routes.stdout === null)
          problem(
            `${path}, line ${place.line}: a lab cannot pass on what \`${argv[0]}\` prints. Write the name, the URL or the ARN itself`,
          )
        return readCall(argv, env['AWS_DEFAULT_REGION'], (text) => problem(`${path}: ${text}`)) ?? []
      })
    })
}

function readCall(argv: readonly string[], usual: string | undefined, problem: (text: string) => void): AwsCall | null {
  const [program = '', ...rest] = argv
  const {
    words: [service = '', command = '', ...options],
    region = usual,
  } = withoutOwn(rest)
  const isAws = /^(awslocal|aws)$/.test(program) && service !== 'configure'
  if (!isAws || !(awsServices as readonly string[]).includes(service)) {
    const why = isAws
      ? limitationText(describeLackingAws(service.replace(/^s3api$/, 's3')))
      : `It runs calls of ${awsServices.join(', ')}, such as: awslocal sqs create-queue --queue-name orders`
    problem(`a lab cannot run \`${argv.slice(0, 3).join(' ')}\`. ${why}`)
    return null
  }
  try {
    return {
      service: service as AwsService,
      action: inPascal(command),
      input: readOptions(service, options),
      ...(region ? { region } : {}),
    }
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    problem(`an option of \`${service} ${command}\` cannot be read: ${error.message}`)
    return null
  }
}

function withoutOwn(all: readonly string[]): { words: string[]; region: string | undefined } {
  const words: string[] = []
  let region: string | undefined
  for (let i = 0; i < all.length; i++) {
    const own = OWN.exec(all[i]!)
    const value = own ? (own[2] ?? all[++i]) : undefined
    if (own?.[1] === 'region') region = value
    if (!own && !OWN_FLAG.test(all[i]!)) words.push(all[i]!)
  }
  return { words, region }
}

const inPascal = (words: string): string =>
  words
    .split('-')
    .map((word) => `${word.slice(0, 1).toUpperCase()}${word.slice(1)}`)
    .join('')

function readOptions(service: string, words: readonly string[]): AwsCall['input'] {
  const input: AwsCall['input'] = {}
  for (let i = 0; i < words.length;) {
    const [option = '', ...inline] = words[i++]!.replace(/^--/, '').split('=')
    const values = inline.length > 0 ? [inline.join('=')] : []
    while (i < words.length && !words[i]!.startsWith('--')) values.push(words[i++]!)
    const named = inPascal(option.replace(/^no-(?=enabled$)/, ''))
    const name = service === 'sqs' && named === 'Tags' ? 'tags' : (NAMES[named] ?? named)
    input[name] = values.length === 0 ? !option.startsWith('no-') : valueOf(name, values)
  }
  return input
}

/** The value of an option, as the parameter has it. A text stays one, whatever is in it. */
function valueOf(name: string, values: readonly string[]): unknown {
  const [first = ''] = values
  if (STRUCTURES.test(name)) return structureOf(first, TEXTS.test(name))
  if (!LISTS.test(name)) return typed(name, first)
  if (/^\s*\[/.test(first)) return JSON.parse(first)
  return values.map((value) => (/^\s*(\{|[\w.-]+=)/.test(value) ? structureOf(value, false) : value))
}

const structureOf = (text: string, isOfTexts: boolean): unknown =>
  /^\s*\{/.test(text) ? JSON.parse(text) : readShorthand(text, isOfTexts ? (_name, value) => value : typed)

const typed = (name: string, text: string): unknown =>
  NUMBER.test(name) && /^-?\d+$/.test(text)
    ? Number(text)
    : SWITCH.test(name) && /^(true|false)$/.test(text)
      ? text === 'true'
      : text
