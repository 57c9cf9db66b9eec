import { pino, type DestinationStream, type Logger } from 'pino'

/** [SC53] The errors of the database's client carry its connection, or a learner's data. Only these fields are logged. */
const err = (error: unknown): unknown =>
  error instanceof Error
    ? { type: error.name, message: error.message, code: (error as { code?: unknown }).code, stack: error.stack }
    : { message: String((error as { message?: unknown } | null)?.message ?? error) }

/** One JSON object per line, on stdout by default. */
export const createLog = (to: DestinationStream = process.stdout): Logger =>
  pino(
    { timestamp: pino.stdTimeFunctions.isoTime, formatters: { level: (level) => ({ level }) }, serializers: { err } },
    to,
  )
