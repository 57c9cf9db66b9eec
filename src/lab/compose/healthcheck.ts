import type { Healthcheck, Probe } from '../../contract/lab.ts'
import { durationMs } from '../duration.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { jsonWords, splitFlags, type Instruction } from '../dockerfile/instructions.ts'
import { buildHealthProbe, type HealthcheckTarget } from './healthcheck-command.ts'
import { asFlag, asInteger, asItems, asMap, asText, knownFields, reportField, type Field } from '../yaml/fields.ts'

const EXAMPLE = `test: ["CMD", "python", "-c", "import urllib.request as r; r.urlopen('http://localhost:8001/health')"]`

type Times = Omit<Healthcheck, 'probe'>

/** Docker's own defaults. Source: https://docs.docker.com/reference/dockerfile/#healthcheck */
const DEFAULTS = { intervalMs: 30_000, timeoutMs: 30_000, startPeriodMs: 0, retries: 3 }

/**
 * null if there is none, because it is disabled or invalid (which is reported). `instruction`: the healthcheck of the
 * Dockerfile, which the Compose file changes.
 */
export function readHealthcheck(
  field: Field | undefined,
  instruction: Instruction | null,
  checked: HealthcheckTarget,
): Healthcheck | null {
  const image =
    instruction && !/^\s*NONE\s*$/i.test(instruction.rest) ? readImageHealthcheck(instruction, checked) : null
  if (!field) return image && { ...image, probe: image.probe() }
  const map = asMap(field, `{${EXAMPLE}}`)
  if (!map) return null
  const fields = knownFields(map, field.key, 'services.*.healthcheck', field.problems)
  const disable = fields.get('disable')
  if (disable && asFlag(disable)) return null
  const test = fields.get('test')
  if (!test && !image) return reportField(field, 'a healthcheck without `test`', `For example: ${EXAMPLE}`)
  const probe = test ? readTest(test, checked) : image!.probe()
  const otherwise = image ?? DEFAULTS
  const retries = fields.get('retries')
  const startInterval = fields.get('start_interval')
  return (
    probe && {
      probe,
      intervalMs: readDuration(fields.get('interval'), otherwise.intervalMs),
      timeoutMs: readDuration(fields.get('timeout'), otherwise.timeoutMs),
      startPeriodMs: readDuration(fields.get('start_period'), otherwise.startPeriodMs),
      // 0 means Docker's default.
      retries: (retries && asInteger(retries, 0, 1000)) || otherwise.retries,
      ...(startInterval
        ? { startIntervalMs: readDuration(startInterval, 5000) }
        : image?.startIntervalMs
          ? { startIntervalMs: image.startIntervalMs }
          : {}),
    }
  )
}

/** Reads HEALTHCHECK from a Dockerfile. Its test is read only if it is needed, because that may leave notes. */
function readImageHealthcheck({ rest, line }: Instruction, checked: HealthcheckTarget): Times & { probe(): Probe } {
  const [flags, test] = splitFlags(rest)
  const command = test.replace(/^CMD\s+/i, '')
  const place = { line, from: { file: checked.dockerfile, base: '' } }
  // 0 means Docker's default.
  const ms = (name: string, otherwise: number): number => durationMs(flags[name] ?? '') || otherwise
  return {
    probe: () => buildHealthProbe(jsonWords(command) ?? command, checked, place),
    intervalMs: ms('interval', DEFAULTS.intervalMs),
    timeoutMs: ms('timeout', DEFAULTS.timeoutMs),
    startPeriodMs: ms('start-period', 0),
    retries: Number(flags['retries'] ?? 0) || DEFAULTS.retries,
    ...(flags['start-interval'] ? { startIntervalMs: ms('start-interval', 5000) } : {}),
  }
}

function readTest(test: Field, checked: HealthcheckTarget): Probe | null {
  if (test.value.kind === 'scalar') return buildHealthProbe(asText(test, EXAMPLE) ?? '', checked, test)
  const words = asItems(test, EXAMPLE)?.map((item) => asText(item, '"CMD"') ?? '')
  if (!words) return null
  const [form, ...rest] = words
  if (form === 'NONE') return null
  if (form !== 'CMD' && form !== 'CMD-SHELL')
    return reportField(test, 'the list must begin with "CMD", "CMD-SHELL" or "NONE"', `For example: ${EXAMPLE}`)
  if (rest.length === 0) return reportField(test, 'the list has no command', `For example: ${EXAMPLE}`)
  return buildHealthProbe(form === 'CMD' ? rest : rest.join(' '), checked, test)
}
