import type { FunctionSettings } from '../../contract/functions.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asInteger, createField, reportField, type Field } from '../yaml/fields.ts'
import { getScalarText } from '../sam/intrinsics.ts'
import { readNestedSettings } from '../sam/properties.ts'
import { readSettingParts, readModelled } from './modelled.ts'

type Fields = ReadonlyMap<string, Field>

const numberIn = (field: Field | undefined, least: number, most: number): number | undefined =>
  (field && asInteger(field, least, most)) ?? undefined
const given = <T extends object>(values: T): { [K in keyof T]?: NonNullable<T[K]> } =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined && value !== null)) as {
    [K in keyof T]?: NonNullable<T[K]>
  }

/** How many environments a function has, and what becomes of its events, by the names of SAM's properties. */
export function readPlatformSettings(
  fields: Fields,
): Pick<FunctionSettings, 'reserved' | 'provisioned' | 'asynchronous' | 'allowsLoops'> {
  const config = readNestedSettings(fields.get('EventInvokeConfig'))
  const destinations = readNestedSettings(config.get('DestinationConfig'))
  const [onSuccess, onFailure] = ['OnSuccess', 'OnFailure'].map((name) => {
    const [field, to] = [
      destinations.get(name),
      getScalarText(readNestedSettings(destinations.get(name)).get('Destination')?.value),
    ]
    if (field && to === undefined)
      reportField(
        field,
        `\`${name}\` has no destination`,
        'Name a queue by its ARN: in a template Destination: !GetAtt Failed.Arn, elsewhere arn:aws:sqs:us-east-1:000000000000:failed',
      )
    return to
  })
  const deadLetters = getScalarText(
    readNestedSettings(fields.get('DeadLetterQueue') ?? fields.get('DeadLetterConfig')).get('TargetArn')?.value,
  )
  const asynchronous = given({
    retries: numberIn(config.get('MaximumRetryAttempts'), 0, 2),
    maxAgeS: numberIn(config.get('MaximumEventAgeInSeconds'), 60, 21_600),
    onSuccess,
    onFailure,
    deadLetters,
  })
  const loop = fields.get('RecursiveLoop')
  if (loop && !/^(Allow|Terminate)$/.test(getScalarText(loop.value) ?? ''))
    reportField(loop, '`RecursiveLoop` must be Allow or Terminate', 'For example: RecursiveLoop: Allow')
  return given({
    allowsLoops: getScalarText(loop?.value) === 'Allow' ? (true as const) : undefined,
    reserved: numberIn(fields.get('ReservedConcurrentExecutions'), 0, 1_000_000),
    provisioned: numberIn(
      readNestedSettings(fields.get('ProvisionedConcurrencyConfig')).get('ProvisionedConcurrentExecutions'),
      1,
      1_000_000,
    ),
    asynchronous: Object.keys(asynchronous).length > 0 ? asynchronous : undefined,
  })
}

/**
 * What only a lab knows of a function: times that it takes instead of running a program, and how long a cold start is.
 */
export function readSimulationSettings(fields: Fields): Pick<FunctionSettings, 'modelled' | 'coldStart'> {
  const [modelled, coldStart] = [
    fields.get('modelled'),
    readSettingParts(fields.get('cold_start'), ['base', 'per_mb'], '{base: 85ms, per_mb: 3ms}'),
  ]
  return {
    ...(modelled ? { modelled: readModelled(modelled) } : {}),
    ...(coldStart
      ? {
          coldStart: {
            baseMs: readDuration(coldStart.get('base'), 85),
            perMbMs: readDuration(coldStart.get('per_mb'), 3),
          },
        }
      : {}),
  }
}

/** The key of a Compose service under which a function has these settings. Docker ignores it. */
const KEY = 'x-function'
const NAMES = [
  'ReservedConcurrentExecutions',
  'ProvisionedConcurrencyConfig',
  'EventInvokeConfig',
  'DeadLetterQueue',
  'RecursiveLoop',
  'modelled',
  'cold_start',
]

export function readExtension(service: Field): Partial<FunctionSettings> {
  const entry = service.value.kind === 'map' ? service.value.entries.get(KEY) : undefined
  const fields =
    entry &&
    readSettingParts(
      createField(service.key, KEY, entry, service.problems),
      NAMES,
      `${KEY}: {ReservedConcurrentExecutions: 5}`,
    )
  return fields ? { ...readPlatformSettings(fields), ...readSimulationSettings(fields) } : {}
}
