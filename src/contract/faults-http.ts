import * as z from 'zod/mini'
import { parseJson } from '../lib/parse-json.ts'
import { ms, path, percent, whole } from './fault-parameters.ts'

const isStatus = 'must be an HTTP status from 200 to 599'
const httpStatus = z.int(isStatus).check(z.minimum(200, isStatus), z.maximum(599, isStatus))
const isJson = 'must be JSON in a string of at most 10,000 characters'
const parses = (text: string): boolean => parseJson(text) !== undefined
const json = z.string(isJson).check(z.maxLength(10_000, isJson), z.refine(parses, isJson))

/** What a faulty proxy in front of a service does to its requests (SPEC F7, F8, F14 to F16). `path` is a prefix. */
export const httpFaults = [
  /** The proxy answers `httpStatus` itself for this percentage of requests, with `json` as the body if it is given. */
  z.object({
    type: z.literal('http_abort'),
    httpStatus,
    percentage: z.optional(percent),
    path: z.optional(path),
    json: z.optional(json),
  }),
  /** The proxy holds this percentage of requests for `fixedDelay`. */
  z.object({ type: z.literal('http_delay'), fixedDelay: ms, percentage: z.optional(percent), path: z.optional(path) }),
  /** The proxy sends this percentage of requests twice, the second time `delay` after the first. */
  z.object({
    type: z.literal('duplicate'),
    percent,
    correlation: z.optional(percent),
    delay: z.optional(ms),
    path: z.optional(path),
  }),
  /** The proxy holds this percentage of requests until `gap` others have overtaken them, but no longer than `delay`. */
  z.object({
    type: z.literal('reorder'),
    percent,
    correlation: z.optional(percent),
    gap: z.optional(whole(1, 10000, 'requests')),
    delay: z.optional(ms),
    path: z.optional(path),
  }),
  /**
   * Each process handles at most `limit` requests at once. `queue` more wait, and the rest are answered with
   * `httpStatus`.
   */
  z.object({
    type: z.literal('throttle'),
    limit: whole(0, 100000, 'requests'),
    queue: z.optional(whole(0, 100000, 'requests')),
    httpStatus: z.optional(httpStatus),
    path: z.optional(path),
  }),
] as const
