import { describesFunctions, type LabService } from '../../contract/lab.ts'
import { unreadNotes } from '../yaml/unread.ts'
import type { Field } from '../yaml/fields.ts'
import { formatCodeList, type Problems } from '../problems.ts'
import type { ReadService } from '../compose/service.ts'
import { hasLabFile, type LabFiles } from '../compose/compose-files.ts'
import { awsService, callsAws, buildProvisioningCalls } from './aws.ts'
import { readApis } from './apis.ts'
import { readFunctionEvents } from './events.ts'
import { isFunction, readFunction } from './function.ts'
import { AWS_ADDRESS, TEMPLATES } from './names.ts'
import { readSchedules } from './schedules.ts'
import { readTemplate, type Resource } from './template.ts'

/** The project's SAM template: the one in its root, or else the only one in a subfolder. null if there is none. */
export function findSamTemplate(files: LabFiles, where: 'root' | 'below'): string | null {
  const isTemplate = (path: string): boolean => hasLabFile(files, path) && describesFunctions(files[path])
  if (where === 'root') return TEMPLATES.find(isTemplate) ?? null
  const below = Object.keys(files).filter(
    (path) => TEMPLATES.includes(path.slice(path.indexOf('/') + 1)) && isTemplate(path),
  )
  return below.length === 1 ? below[0]! : null
}

/** The first port of the host that a lab's APIs and function URLs get, as with `sam local start-api`. */
const FIRST_PORT = 3000

/**
 * Reads the services of a template: its functions, and what they work with. `taken`: ports of the host that other
 * services publish.
 */
export function readSam(files: LabFiles, path: string, all: Problems, taken: readonly number[] = []): ReadService[] {
  const problems = firstOfEach(all)
  const template = readTemplate(files, path, problems)
  if (!template) return []
  const functions = [...template.resources.values()]
    .filter(isFunction)
    .flatMap((resource) => readFunction(resource, template) ?? passOver(resource, problems))
  const [first] = functions
  if (!first) {
    if (problems.list.length === 0)
      problems.add(
        { line: 1 },
        'Resources',
        'the template has no function that a lab can run',
        'Give one Runtime: python3.14.',
      )
    return []
  }
  const events = functions.flatMap(readFunctionEvents)
  const [apis, calls] = [readApis(functions, events, template), buildProvisioningCalls(template, functions, events)]
  const usesAws = calls.length > 0 || functions.some((one) => callsAws(one, template))
  const open = opener(taken)
  noteOthers([...template.resources.values()], path, problems)
  const services = [
    ...apis.map(({ service, place }) => withPlace(open(service), place)),
    ...functions.map(({ service, place, hasUrl }) => {
      const own = usesAws ? { ...service, environment: { ...TO_AWS, ...service.environment } } : service
      return withPlace(hasUrl ? open(own) : own, place)
    }),
    ...[...(usesAws ? [awsService(calls)] : []), ...readSchedules(events)].map((service) =>
      withPlace(service, first.place),
    ),
  ]
  for (const note of unreadNotes(problems)) problems.notes.add(note)
  return services
}

/** A note already says that the function is left out, so its properties need none. */
function passOver({ id }: Resource, problems: Problems): [] {
  for (const use of problems.uses.values()) if (use.key.startsWith(`Resources.${id}.`)) use.isRead = true
  return []
}

/** Publishes the port of each service that it is given on the next free port of the host. */
function opener(taken: readonly number[]): (service: LabService) => LabService {
  const used = new Set(taken)
  return (service) => {
    let host = FIRST_PORT
    while (used.has(host)) host++
    used.add(host)
    return { ...service, published: [{ host, container: service.ports[0]! }] }
  }
}

/** How programs reach the AWS of the lab. It takes any keys. */
const TO_AWS = { AWS_ENDPOINT_URL: AWS_ADDRESS, AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' }

/** Keeps the first problem of each value. What follows from it would only confuse. */
const firstOfEach = (problems: Problems): Problems => ({
  ...problems,
  add: (place, key, message, help) => {
    if (!problems.list.some((one) => one.key === key)) problems.add(place, key, message, help)
  },
})

const withPlace = (service: LabService, place: Field): ReadService => ({
  service,
  place,
  dependsPlaces: new Map(),
  networkPlaces: new Map(),
  volumePlaces: new Map(),
  publishedPlaces: [place],
})

/** Resources that are simulated, and those without which every function does the same. */
const SIMULATED =
  /^AWS::(Serverless::(Function|HttpApi|Api|LayerVersion|SimpleTable)|Lambda::(Function|EventSourceMapping)|SQS::Queue|SNS::(Topic|Subscription)|DynamoDB::Table)$/
const IDLE =
  /^AWS::(IAM|Logs|CloudWatch|KMS|XRay|Route53|CertificateManager|CodeDeploy|CodeBuild|CodePipeline|CodeStar\w*|ResourceGroups|ApplicationInsights|Budgets|WAFv2|EC2|ServiceCatalog\w*)::|^AWS::(Lambda::(Permission|Version|Alias)|SQS::QueuePolicy|SNS::TopicPolicy|Serverless::Connector|ApiGateway::Account|S3::BucketPolicy|CloudFormation::WaitConditionHandle)$/

function noteOthers(resources: readonly Resource[], path: string, { notes, leftOut }: Problems): void {
  const others = resources
    .filter(({ type }) => !SIMULATED.test(type) && !IDLE.test(type))
    .map(({ id, type }) => `${id} (${type})`)
  if (others.length > 0) notes.add(`${path}: a lab does not have ${formatCodeList(others)}`)
  if (leftOut.size > 0)
    notes.add(
      `${path}: ${formatCodeList([...leftOut].sort())} ${leftOut.size === 1 ? 'has' : 'have'} no effect in a lab`,
    )
  leftOut.clear()
}
