import * as z from 'zod/mini'
import type { GatewayCors } from './gateway.ts'

/** Serverless functions: how a lab describes one, and what the event log says of it. */
const clouds = ['aws', 'google', 'azure'] as const
export type Cloud = (typeof clouds)[number]

/**
 * What the price depends on besides memory: a Lambda function's processor, Google's generation, Azure's plan. The first
 * of a cloud is its default.
 */
export const plans = { aws: ['x86_64', 'arm64'], google: ['gen2', 'gen1'], azure: ['flex', 'consumption'] } as const
export type Plan = (typeof plans)[Cloud][number]

/**
 * A function of a lab. Its service's process, named like the service, is the platform: it takes requests, starts
 * environments and ends them. Each environment runs the function's program in a process of its own, named service-1,
 * service-2 and so on.
 */
export interface FunctionSettings {
  cloud: Cloud
  plan?: Plan
  /** As the platform's settings name it: app.handler */
  handler: string
  /** The version of Python that the function was written for, as AWS names it: python3.14, which is the default */
  runtime?: string
  memoryMb: number
  /** Its processors, where they do not follow from its memory. */
  vcpus?: number
  timeoutMs: number
  /** The most environments at a time that the settings allow (reserved concurrency); 0 turns the function off. */
  reserved?: number
  /**
   * The most environments at a time without a reservation: what the account's other functions do not reserve. 1,000 if
   * it is not set.
   */
  unreserved?: number
  /** Environments that are started before anybody asks, and kept. */
  provisioned?: number
  /** How many requests one environment serves at a time; 1 unless the platform can do more and the settings say so. */
  perEnvironment?: number
  /** It also waits for timers or queues, so one environment always runs. */
  listens?: true
  /** `RecursiveLoop: Allow`. */
  allowsLoops?: true
  /** X-Ray's SDK is among its packages. */
  usesXray?: true
  /** The size of its code and packages, on which a cold start depends. */
  packageBytes: number
  /** How long an environment takes before the function's code begins to run: always, and for each MB of its package. */
  coldStart?: { baseMs: number; perMbMs: number }
  /**
   * A function without a program: each start and each request takes this long, and so many of a hundred requests fail.
   */
  modelled?: { initMs: number; durationMs: number; errorPercent?: number }
  /** The settings of its URL. Every function of a lab has one. */
  url?: { cors?: GatewayCors }
  /** What happens to events that nobody waits for. */
  asynchronous?: { retries?: number; maxAgeS?: number; onSuccess?: string; onFailure?: string; deadLetters?: string }
}

/**
 * What an account's functions share that have no reserved concurrency: at least 100. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/configuration-concurrency.html
 */
export const computeUnreservedConcurrency = (functions: readonly (FunctionSettings | undefined)[]): number =>
  Math.max(
    100,
    functions.reduce((left, settings) => left - (settings?.reserved ?? 0), 1000),
  )

/**
 * The memory with which a function has a whole processor. Sources:
 * https://docs.aws.amazon.com/lambda/latest/dg/configuration-memory.html and
 * https://learn.microsoft.com/azure/azure-functions/flex-consumption-plan#instance-sizes
 */
const MB_A_PROCESSOR = { aws: 1769, azure: 2048 }

/**
 * Google's processors, by the most memory with which a function has them. Source:
 * https://docs.cloud.google.com/functions/1stgendocs/configuring/memory
 */
export const GOOGLE_VCPUS = [
  [128, 1 / 12],
  [256, 1 / 6],
  [512, 1 / 3],
  [1024, 7 / 12],
  [2048, 1],
  [4096, 2],
  [8192, 2],
  [16_384, 4],
  [32_768, 8],
] as const

/** The share of one processor that a function's program gets. More processors than one do not make Python faster. */
export const processorShare = ({
  cloud,
  plan,
  memoryMb,
  vcpus,
}: Pick<FunctionSettings, 'cloud' | 'plan' | 'memoryMb' | 'vcpus'>): number =>
  // An instance of Azure's Consumption plan is always the same.
  plan === 'consumption'
    ? 1
    : Math.min(
        1,
        vcpus ??
          (cloud === 'google'
            ? (GOOGLE_VCPUS.find(([mb]) => mb >= memoryMb)?.[1] ?? 1)
            : memoryMb / MB_A_PROCESSOR[cloud]),
      )

/**
 * How much larger the heap of a function's program is in the sandbox than its memory elsewhere, in bytes, because
 * libraries are loaded before the start. Measured with a function that does nothing: 64 MB here, 21 MB with
 * awslambdaric on CPython.
 */
export const PRELOADED_HEAP_BYTES = 43 * 1024 * 1024

/**
 * The port of 127.0.0.1 on which an environment reaches its platform, and nothing else does. AWS's runtime API has this
 * one.
 */
export const PLATFORM_PORT = 9001

/**
 * How a request came: its caller waits, it was queued as an event, or the platform fetched it from a queue or stream.
 */
const invocationKinds = ['request', 'event', 'source'] as const
export type InvocationKind = (typeof invocationKinds)[number]
/**
 * The header in which an event source that calls a function names itself, such as the name of a queue. The invocation
 * is of the kind `source` then.
 */
export const SOURCE_HEADER = 'X-Faultline-Event-Source'
const outcomes = ['ok', 'error', 'timeout', 'exit', 'memory'] as const
export type Outcome = (typeof outcomes)[number]

/**
 * What the events of a function say. `id` is the request id, which a retry keeps. `environment` is the name of its
 * process.
 */
export const functionShapes = {
  /** What the bill depends on. The kernel writes it when the platform starts. */
  'function.settings': {
    cloud: z.enum(clouds),
    plan: z.optional(z.enum([...plans.aws, ...plans.google, ...plans.azure])),
    memoryMb: z.number(),
    vcpus: z.optional(z.number()),
    provisioned: z.optional(z.number()),
    perEnvironment: z.optional(z.number()),
  },
  'function.request': { id: z.string(), how: z.enum(invocationKinds), from: z.optional(z.string()) },
  /** The environment begins to work on the request; `initMs` if it had to start for it. */
  'function.start': { id: z.string(), environment: z.string(), initMs: z.optional(z.number()) },
  'function.end': {
    id: z.string(),
    environment: z.string(),
    outcome: z.enum(outcomes),
    durationMs: z.number(),
    billedMs: z.number(),
    memoryMb: z.number(),
    /** The most memory that the environment has used so far. */
    usedMb: z.optional(z.number()),
    error: z.optional(z.string()),
  },
  /** The request found no environment and none could start. */
  'function.throttled': { id: z.string(), reason: z.string() },
  /** The event will be tried again at `at` (virtual ns). `attempt` counts from 1, the first try. */
  'function.retry': { id: z.string(), attempt: z.number(), at: z.number() },
  /** The platform gives the event up, and hands it to a queue, topic or function if one is named. */
  'function.dropped': { id: z.string(), reason: z.string(), to: z.optional(z.string()) },
  /**
   * An environment begins its cold start; one that was started ahead of its first request is ready; an environment has
   * ended.
   */
  'function.environment': {
    environment: z.string(),
    state: z.enum(['starting', 'ready', 'gone']),
    initMs: z.optional(z.number()),
  },
}
export type FunctionEventKind = keyof typeof functionShapes
export type FunctionFact = {
  [K in FunctionEventKind]: { kind: K } & z.infer<z.ZodMiniObject<(typeof functionShapes)[K]>>
}[FunctionEventKind]
