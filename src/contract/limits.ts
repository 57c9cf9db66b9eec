import { SECOND } from '../lib/time.ts'

const MB = 1024 * 1024

/**
 * The limits of a lab. docs/projects/LIMITS.md has the same table for users: what happens beyond each limit, and the way out.
 */
export const LIMITS = {
  /** Bytes of a project's files. Each process gets a copy. */
  folderBytes: 64 * MB,
  folderFiles: 20_000,
  /** Processes that run an interpreter. Each takes about 80 MB. Simulated servers do not count. */
  processes: 50,
  /** Environments of one function that run its program at a time. Each has an interpreter of its own. */
  environments: 20,
  /** The same of all functions together, as many as there may be services. */
  allEnvironments: 50,
  /** Pods of a cluster at a time, without those that have finished. */
  pods: 24,
  /** Replicas of one service. */
  replicas: 8,
  /** Bytes of stdout and stderr that each process may print at once, and again in each virtual minute. */
  output: 1_000_000,
  /** Events in the log of a run. */
  events: 2_000_000,
  /** Bytes of memory for each process. */
  memory: 512 * MB,
  /** Bytes of a model, with its weights. */
  modelBytes: 100 * MB,
  /** Bytes of a PostgreSQL server's tables, indexes and temporary files. They are kept in memory. */
  databaseBytes: 256 * MB,
  /** Bytes of its write-ahead log between two checkpoints, none of which is written while a statement runs. */
  databaseLog: 768 * MB,
  /** Child processes of one worker of Celery or RQ at a time. Each has an interpreter of its own. */
  children: 16,
  /** Threads of one process at a time. */
  threads: 5000,
  /**
   * How long a service may compute without returning to its event loop, in ticks of 50 loop turns and calls. This is a
   * few seconds even on a slow machine. It has to strike before the page's watchdog, which would end all services.
   */
  ticks: 600_000,
  /** Virtual ns of a run that names no limit itself. */
  virtualTime: 24 * 3600 * SECOND,
  /** Virtual ns of any run. Beyond 104 days nanoseconds are no longer exact, and a run would stand still for ever. */
  longestTime: 2400 * 3600 * SECOND,
  /**
   * Levels of nested maps and lists in a project's YAML files. No real file has more, and the readers are recursive.
   */
  yamlLevels: 200,
  /** Characters that the aliases of one YAML document stand for, with 50 for each value. */
  yamlAliases: 2_000_000,
  /** Characters of a lab's settings, with their includes, aliases and variables written out (lab/read-budget.ts). */
  settings: 10_000_000,
  /** Levels of nested lists and maps in JSON that a service can always read. Python's own stack sets the bound. */
  jsonLevels: 1000,
  /** Characters of all answers to one call of a check, which receives them as one text. */
  answers: 200_000_000,
  /** Bytes of memory for the checks. */
  judgeMemory: 1024 * MB,
} as const

/** The limits of each simulated server. They are the second table of docs/projects/LIMITS.md. */
export const SERVER_LIMITS = {
  /** Series of a Prometheus, including those that have ended. */
  series: 100_000,
  /** Samples that a Prometheus keeps. */
  samples: 5_000_000,
  /** Samples that a PromQL query holds at once. Each takes about 100 bytes on its way into a response. */
  querySamples: 2_000_000,
  /** Samples that a query reads and calculates in all. It has to end well before the page's watchdog strikes. */
  queryWork: 30_000_000,
  /** Levels of an expression's syntax tree. Its reader and its evaluation are recursive. */
  queryLevels: 1000,
  /** Alerts that an Alertmanager knows at a time. */
  alerts: 10_000,
  /** Spans that Jaeger or Tempo keeps. Each takes about 2 kB. */
  spans: 200_000,
  /** Messages in all queues of an AWS or an Azurite, and the characters of their bodies. */
  queuedMessages: 100_000,
  queuedCharacters: 200_000_000,
  /** Items in all tables of a DynamoDB, and their bytes. */
  tableItems: 500_000,
  tableBytes: 200_000_000,
  /** Virtual users of a k6 scenario. */
  virtualUsers: 10_000,
  /** Emails that Mailpit keeps, as the real one does, and their characters together. */
  mails: 500,
  mailCharacters: 100_000_000,
} as const

/** "20,000" */
export const formatThousands = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',')

/** Limits for tests that the learner has written. `calls`: requests to the lab. */
export const TEST_LIMITS = { memory: LIMITS.memory, ticks: 2_000_000, output: LIMITS.output, calls: 20_000 }

/**
 * Limits for the checks. They end a check that spins within some seconds and name it, well before the watchdog would
 * end everything.
 */
export const JUDGE_LIMITS = { memory: LIMITS.judgeMemory, ticks: 2_000_000, output: 4_000_000 }
