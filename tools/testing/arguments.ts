import { parseArgs } from 'node:util'

export interface Wanted {
  /** The time limit. */
  minutes: number
  /** The jobs to run, as `named` reads them; if empty, all. */
  names: string[]
  /** `index` counts from 1. */
  shard?: { index: number; count: number }
  workers?: number
  /** Run the slow jobs that are near the changes since this commit or branch, the nearest first. */
  since?: string
  /** The file of a complete run: the jobs that have passed in it are left out, and the others are added. */
  results?: string
  list?: boolean
}

const OPTIONS = {
  minutes: { type: 'string' },
  shard: { type: 'string' },
  workers: { type: 'string' },
  list: { type: 'boolean' },
  since: { type: 'string' },
  results: { type: 'string' },
} as const

const isNumber = (text: string): boolean => /^\d+(\.\d+)?$/.test(text)

function readShard(text: string): Wanted['shard'] {
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? []
  if (index < 1 || index > count) throw new Error(`--shard ${text}: for the second of six shards, write --shard 2/6`)
  return { index, count }
}

/**
 * Parses the arguments of `npm run test:all`. If the user puts an option before the `--`, npm reads it as its own:
 * `--minutes=60` becomes npm_config_minutes=60, while `--minutes 60` becomes npm_config_minutes=true with 60 among the
 * names.
 */
export function readArguments(args: string[], env: NodeJS.ProcessEnv = process.env): Wanted {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
  const lost = Object.keys(OPTIONS).find((name) => name !== 'minutes' && env[`npm_config_${name}`])
  if (lost) throw new Error(`npm has taken --${lost} for itself. Write: npm run test:all -- --${lost}`)
  const ofNpm = env['npm_config_minutes']
  const apart = ofNpm === 'true' && values.minutes === undefined
  const minutes = values.minutes ?? (apart ? (positionals.find(isNumber) ?? '') : ofNpm)
  if (minutes !== undefined && !isNumber(minutes))
    throw new Error(`--minutes ${minutes}: give a number, as in npm run test:all -- --minutes 60`)
  if (values.workers !== undefined && !/^[1-9]\d*$/.test(values.workers))
    throw new Error(`--workers ${values.workers}: give a whole number, 1 or more`)
  return {
    minutes: minutes === undefined ? Infinity : Number(minutes),
    names: apart ? positionals.filter((name) => !isNumber(name)) : positionals,
    shard: values.shard === undefined ? undefined : readShard(values.shard),
    workers: values.workers === undefined ? undefined : Number(values.workers),
    list: values.list,
    since: values.since,
    results: values.results,
  }
}
