import * as z from 'zod'
import { TRIAL_LIMITS } from '../../contract/review.ts'

const text = z.string().min(1)
const ms = z.int().min(1).max(TRIAL_LIMITS.ms)

export const ACTION_KEYS = ['send', 'inject', 'clear', 'wait', 'restart', 'kubectl'] as const

const actionSchema = z.strictObject({
  send: text.optional().describe("A lesson request's name, or a request such as PUT http://orders:8001/orders/1"),
  headers: z.record(z.string(), z.string()).optional().describe('With `send`: a map of header names to values'),
  json: z.unknown().optional().describe('With `send`: the body as YAML, sent as JSON with its content type'),
  body: z.string().optional().describe('With `send`: the body as text'),
  times: z.int().min(1).max(TRIAL_LIMITS.times).optional().describe('With `send`: how many requests'),
  every: ms.optional().describe('With `send`: milliseconds between requests, by default none'),
  timeout: ms.optional().describe('With `send`: milliseconds that the client waits, 30000 by default'),
  inject: text
    .optional()
    .describe(
      "One of the lesson's faults, or SERVICE refuses connections, SERVICE responds 3 s late, SERVICE returns 503",
    ),
  clear: z.literal('faults').optional().describe('`clear: faults` clears all faults'),
  wait: z.int().min(1).max(TRIAL_LIMITS.seconds).optional().describe('Seconds to wait'),
  restart: text.optional().describe('A service to crash and restart'),
  kubectl: text.optional().describe('The arguments of a kubectl command'),
})
export type WrittenAction = z.output<typeof actionSchema>

const puzzleSchema = z.strictObject({
  id: z
    .string()
    .regex(/^[a-z\d]+(-[a-z\d]+)*$/, 'use lower-case words with dashes')
    .describe('Its address'),
  order: z.int().describe('Lowest first'),
  featured: z.boolean().default(false).describe('Shows the puzzle on the first page'),
  goal: text.describe('One sentence'),
  story: text.describe('What visitors must know'),
  moves: z.record(text, actionSchema).describe('Buttons by name, each a step as in `proof`'),
  solution: z
    .array(text)
    .min(1, 'the list is empty')
    .max(TRIAL_LIMITS.actions)
    .describe('Names of moves. Repeating a fault clears it'),
  hints: z.array(text).min(1, 'the list is empty').describe('Gentlest first'),
  from: text.optional().describe('The start of the first line to show'),
  until: text.optional().describe('The start of the first line to omit'),
  line: text.describe('The start of the line with the bug'),
  explanation: text.describe('Shown once it is solved'),
})
export type WrittenPuzzle = z.output<typeof puzzleSchema>

export const reviewSchema = z.strictObject({
  title: text.describe("The pull request's title"),
  description: text.describe("The author's description. Put `code` in backticks"),
  verdict: text.describe('Why it is right or wrong, shown after the decision'),
  bug: z
    .strictObject({
      lines: z
        .array(z.string().regex(/^[+-]/, 'a changed line must begin with + or -'))
        .min(1, 'the list is empty')
        .describe('The lines of change.diff with the bug, with + or -'),
      proof: z
        .array(actionSchema)
        .min(1, 'the list is empty')
        .max(TRIAL_LIMITS.actions)
        .describe('Steps whose outcome the change alters'),
    })
    .optional()
    .describe('Omit for a correct change'),
  puzzle: puzzleSchema.optional().describe('Makes the bug a puzzle'),
})
