import * as z from 'zod'
import { HELP_STEPS } from '../../contract/help.ts'
import { AUDIENCES } from '../../contract/lesson.ts'
import { faultScopeSchema, faultSpecSchema } from '../../contract/faults.ts'
import { ADVANCED_CONTROLS, LAYOUTS } from '../../contract/workbench.ts'
import { parseHex, toHex } from './colour.ts'
import { readLanguageTag } from './language-tag.ts'
import { reportAddress } from './report-address.ts'

/**
 * The frontmatter of a lesson.md. It is strict: a misspelt key is an error. Each description is also the help for the
 * author, and docs/teaching/REFERENCE.md lists every key.
 */
const text = z.string().min(1)

/** An issue for an unknown key that also has the known ones, for the help. */
export interface UnknownKeyIssue {
  code: 'unrecognized_keys'
  keys: string[]
  known?: string[]
}

/**
 * Makes a schema of the contract strict, because the contract ignores unknown keys. A misspelt parameter of a fault is
 * an error here, too.
 */
function strictly<S extends z.core.$ZodType>(schema: S, keysFor: (value: object) => string[]) {
  return z.unknown().transform((value, context): z.core.output<S> => {
    const result = z.safeParse(schema, value)
    if (!result.success) {
      for (const issue of result.error.issues) context.issues.push({ ...issue, input: value } as never)
      return z.NEVER
    }
    const known = keysFor(value as object)
    const unknown = Object.keys(value as object).filter((key) => !known.includes(key))
    if (unknown.length > 0) {
      const issue: UnknownKeyIssue & { input: unknown } = {
        code: 'unrecognized_keys',
        keys: unknown,
        known,
        input: value,
      }
      context.issues.push(issue as never)
    }
    return result.data
  })
}

const specOptions = faultSpecSchema._zod.def.options
export const FAULT_TYPES = specOptions.map((option) => option.shape.type._zod.def.values[0] as string)
const specKeys = (value: object): string[] =>
  Object.keys(specOptions[FAULT_TYPES.indexOf((value as { type: string }).type)]?.shape ?? {})
const scopeKeys = (): string[] => Object.keys(faultScopeSchema.shape)

const requestSchema = z.strictObject({
  name: text.describe(
    'What the button says; links use it in lower case with hyphens: `[send it](request:create-order)`',
  ),
  method: z
    .enum(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS'])
    .default('GET')
    .describe('GET by default'),
  url: z
    .string()
    .refine((url) => /^http:\/\/[^/\s]+/.test(url) && URL.canParse(url), 'this is not the URL of a service')
    .describe('http://SERVICE:PORT/path, as a service of the lab would write it'),
  headers: z.record(z.string(), z.string()).default({}).describe('A map of header names to values'),
  json: z.unknown().optional().describe('The body as YAML; it is sent as JSON with its content type'),
  body: z.string().optional().describe('The body as text; use json for JSON'),
  timeout: z
    .number()
    .positive()
    .optional()
    .describe('Milliseconds of virtual time that the client waits, 30000 by default'),
  times: z.int().min(1).max(1000).optional().describe('How many are sent at once, 1 by default'),
})

const faultSchema = z.strictObject({
  name: text.describe(
    'What the button says; links use it in lower case with hyphens: `[break it](fault:slow-payments)`',
  ),
  spec: strictly(faultSpecSchema, specKeys).describe(
    'A fault and its parameters, such as {type: latency, latency: 3000}',
  ),
  scope: strictly(faultScopeSchema, scopeKeys)
    .prefault({})
    .describe('Where and how long, such as {from: orders, to: payments, duration: 60000}'),
})

const drawnValue = z.union([
  z.int(),
  z
    .string()
    .regex(/^[A-Za-z][A-Za-z0-9_]*$/, 'a drawn value must be a whole number, or a word of letters, digits and _')
    .max(100, 'a drawn value can have at most 100 characters: put longer text into a file under drawn/'),
])
/** Combinations are numbered, and much larger numbers are not exact. */
const MAX_COMBINATIONS = 1e12
export const drawSchema = z
  .record(z.string().regex(/^[a-z][a-z0-9_]*$/, 'use lower-case letters, digits and _'), z.array(drawnValue).min(2))
  .refine(
    (draw) => Object.values(draw).reduce((product, { length }) => product * length, 1) <= MAX_COMBINATIONS,
    'these values have more than 10¹² combinations: draw fewer names, or fewer values',
  )

const sittingSchema = z.strictObject({
  witness: text.describe('The service that simulates customers and reports their results'),
  tasks: z.int().min(1).max(20).default(1).describe('How many tasks are drawn for each sitting'),
  always: z
    .array(text)
    .min(1, 'the list is empty')
    .optional()
    .describe('Kinds of task, such as [endpoint, service]. Every sitting has one task of each, and they come early'),
  tasksWithServices: z
    .int()
    .min(1)
    .optional()
    .describe('The maximum number of tasks in a sitting that add services, unless `always` requires more'),
  every: z.number().min(1).default(10).describe('Minutes between two tasks'),
  pause: z
    .int()
    .min(0)
    .optional()
    .describe('Total minutes paused or with the tab closed; by default 10 with `badge`, and otherwise no limit'),
  pass: z
    .string()
    .regex(/^\d{1,2}%$|^100%$/, 'this is not a percentage such as 70%')
    .default('70%')
    .describe('The percentage of the points needed to pass'),
  budget: z.int().min(0).default(20).describe('How many ordinary customers may be let down before points are lost'),
  report: z.boolean().default(false).describe('Whether the candidate writes a report of five lines on the first task'),
  solutions: z
    .boolean()
    .default(true)
    .describe('Whether the result shows the model solutions. If not, the site does not contain them'),
  badge: z
    .boolean()
    .default(false)
    .describe('Whether `faultline certify` signs a badge for this sitting alone, with the result by skill'),
  daily: z.boolean().default(false).describe('Whether the incident of the day is drawn from these tasks'),
})

export const taskSchema = z.strictObject({
  title: text.describe('What has to be true in the end, in a few words. Only the result shows it'),
  skill: text.describe('The skill that the task counts towards, such as Events'),
  kind: text.optional().describe('One of the kinds in `sitting.always`. A sitting draws exactly one task of this kind'),
  added: z.iso
    .date('this is not a date such as 2026-12-27')
    .optional()
    .describe('The day on which it was added, such as 2026-12-27, as a note for authors'),
  retired: z.iso
    .date('this is not a date such as 2026-12-27')
    .optional()
    .describe('A day, such as 2026-12-27. If it is set, new sittings no longer draw this task'),
  from: text.describe('The sender of the email: a role, such as Customer support'),
  subject: text.describe('The subject of the email'),
  mail: text.describe('The email. A blank line begins a paragraph. Put `code` in backticks'),
  minutes: z.int().min(1).default(10).describe('A fix within this many minutes of the email earns an extra point'),
  releases: z
    .strictObject({
      deployment: text.describe("A Deployment that the task's start.diff adds"),
      every: z.int().min(10).max(50).describe('Seconds between releases. One must fall in the graded minute'),
    })
    .optional()
    .describe('From the beginning of the task, a pipeline keeps running `kubectl rollout restart`'),
  draw: drawSchema
    .optional()
    .describe(
      "Values that differ between sittings, such as {item: [teapot, kettle]}. The task's files name them drawn_item",
    ),
  report: z
    .strictObject({
      service: text.describe('The service whose code was to blame'),
      felt: text.describe('What customers experienced'),
      cause: text.describe('The root cause'),
      repair: text.describe('What was changed'),
      prevention: text.describe('What will find such a mistake before customers do'),
    })
    .optional()
    .describe('The model answer, if the sitting has a report'),
})

export const frontmatterSchema = z.strictObject({
  title: text.describe("The lesson's title, in a few words"),
  summary: text.describe('One sentence for the card in the index'),
  objectives: z.array(text).min(1).describe('What the learner can do afterwards: a list of short sentences'),
  minutes: z.int().min(1).max(240).describe('How long it takes, in whole minutes'),
  added: z.iso
    .date('this is not a date such as 2026-12-27')
    .optional()
    .describe(
      'The day on which it was added to a published course, such as 2026-12-27. ' +
        'Learners who had already finished its part keep their record and certificate',
    ),
  splitFrom: z
    .string()
    .regex(/^\w[\w.-]*\/\w[\w.-]*$/, 'this is not the folder of a lesson, such as 01-basics/02-errors')
    .optional()
    .describe(
      'The published lesson that this one was split from, as PART/LESSON. Passing it before the split also passes this one',
    ),
  template: text
    .optional()
    .describe('A folder of sandbox-templates/ that start/ is laid over; leave it out if start/ holds every file'),
  optional: z
    .boolean()
    .optional()
    .describe('true for an optional lesson: Start and Continue skip it, and no record or certificate requires it'),
  project: z
    .boolean()
    .optional()
    .describe('true makes the lesson the first milestone of a project, whose files learners keep for later lessons'),
  continues: z
    .string()
    .regex(/^\w[\w.-]*\/\w[\w.-]*$/, 'this is not the folder of a lesson, such as 01-basics/09-project-1')
    .optional()
    .describe("The previous milestone of a project, as PART/LESSON. Its checks run again, on the learner's own files"),
  retires: z
    .array(z.string())
    .optional()
    .describe('Files of earlier milestones whose checks no longer apply, such as checks/test_2_compose.py'),
  cluster: z
    .boolean()
    .optional()
    .describe('true runs the manifests in k8s/ as a cluster, alongside the Compose services that they do not replace'),
  open: z.array(text).min(1).describe('The files opened at first, in order; the first is in front'),
  editable: z
    .enum(['service', 'solution'])
    .optional()
    .describe('`solution` locks every file that the solution does not change. By default, the whole service counts'),
  locked: z
    .array(text)
    .optional()
    .describe('Files and folders in which edits do not count, although the solution changes their service'),
  machinesDiffer: z
    .boolean()
    .optional()
    .describe(
      'false gives every start of a service in the checks the same hash seed, addresses, folder order and uptime. ' +
        'By default they depend on the seed',
    ),
  layout: z
    .enum(LAYOUTS)
    .optional()
    .describe('watch opens the lesson with the lab in place of the code; write, the default, shows both'),
  introduces: z
    .array(z.enum(ADVANCED_CONTROLS))
    .optional()
    .describe(
      'Controls that this lesson explains and earlier lessons hide: all-tabs, seed, places or point-of-no-return',
    ),
  runtime: z
    .enum(['local', 'webcontainer'])
    .optional()
    .describe("webcontainer runs its labs in a WebContainer where the browser can; the page's own sandbox without it"),
  seeds: z.array(z.int()).min(1).default([1, 2, 3]).describe('The seeds that every check runs on, such as [1, 2, 3]'),
  points: z.int().min(1).describe("The sum of the points of the lesson's checks"),
  guards: z
    .array(text)
    .optional()
    .describe(
      'The checks that the starter already passes; `faultline check --fix` writes them. Used only if course.yaml has `guards: true`',
    ),
  draw: drawSchema
    .optional()
    .describe(
      'Values that differ between learners, such as {item: [teapot, kettle], limit: [3, 4, 5]}. Files name them drawn_item and drawn_limit',
    ),
  sitting: sittingSchema
    .optional()
    .describe(
      'Makes the lesson a drill or an exam, which lasts `minutes`. It has tasks/ instead of a solution and checks',
    ),
  requests: z
    .array(requestSchema)
    .default([])
    .describe('Requests ready to send: a list of {name, method, url, headers, json}'),
  faults: z.array(faultSchema).default([]).describe('Faults ready to inject: a list of {name, spec, scope}'),
  sources: z
    .array(
      z.strictObject({
        title: text.describe('What it is, such as "RFC 9110, section 9.2.1"'),
        url: z
          .url({ protocol: /^https$/, error: 'the URL must begin with https://' })
          .describe('Its address, with https://'),
      }),
    )
    .min(1)
    .describe("Where the lesson's claims come from: a list of {title, url}"),
})
export type Frontmatter = z.infer<typeof frontmatterSchema>

export const mutantSchema = z.strictObject({
  fails: z.array(text).min(1).describe('The names of the checks that must fail, and no other: [test_answers_in_time]'),
  hint: text.describe('Text that the displayed hint must contain'),
})

export const harmlessSchema = z.strictObject({
  harmless: z
    .array(
      z.strictObject({
        why: text.describe('Why these changes break nothing that the lesson asks for'),
        mutants: z.array(text).min(1).describe('Their names, as `faultline mutate` prints them, in quotes'),
      }),
    )
    .describe('The generated mutants that may pass the checks'),
})

export const partSchema = z.strictObject({
  title: text.describe('The title of the part, such as "REST APIs with FastAPI"'),
  topics: z
    .array(text)
    .min(1, 'the list is empty')
    .optional()
    .describe("Its subjects for the first page, such as [Kafka, Sagas]. By default, its lessons' titles"),
  opening: text.optional().describe('What the part is about, in Markdown, for its own page'),
  order: z
    .array(text)
    .optional()
    .describe('The folders of the lessons that come first, in order. The others follow by their numbers'),
  before: text.optional().describe('The folder of the part that this one comes before, whatever their numbers'),
})

const lessonEntrySchema = z.strictObject({
  lesson: text.describe('The lesson: one of yours, such as 01-hello, or a built-in one, such as faultline/timeouts'),
  title: text.optional().describe('A title to show instead of its own'),
})

const partEntrySchema = z.strictObject({
  part: text
    .optional()
    .describe(
      'The part: a folder of yours, such as 01-caching, or a built-in one, such as faultline/resilience. ' +
        'Leave it out to make a new part from `title` and `lessons`',
    ),
  title: text.optional().describe("A title to show instead of the part's own"),
  opening: text.optional().describe("An opening to show instead of the part's own, in Markdown"),
  id: z
    .string()
    .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'an id can have only lower-case letters, digits and hyphens')
    .optional()
    .describe('For a new part: its name in addresses and badges, such as week-1. By default it is made from the title'),
  lessons: z
    .array(z.union([text, lessonEntrySchema]))
    .min(1, 'the list is empty')
    .optional()
    .describe('Its lessons, in order: a list of names, or of {lesson, title}. By default, all that the part has'),
  without: z.array(text).optional().describe('A list of lessons to leave out of the part, such as [bulkheads]'),
})
export type PartEntry = z.output<typeof partEntrySchema>

const shortCourseSchema = z.strictObject({
  lessons: z.array(text).min(1, 'the list is empty').describe('Its parts and lessons, in the order of the course'),
  tasks: z.array(text).min(1, 'the list is empty').optional().describe('The tasks that its final drill may draw'),
})

const demonstrationSchema = z.strictObject({
  lesson: text.describe('The lesson to record, such as 01-hello'),
  request: text.describe(
    'The name of one of its saved requests, which is sent to the starter and then to the solution',
  ),
  fault: text.optional().describe('The name of one of its saved faults, which both have to face'),
  captions: z
    .array(text)
    .optional()
    .describe(
      'A sentence for each chapter: starter and solution, or with a fault: starter, fault, solution and cleared',
    ),
})

const editionNumber = z.int().min(1, 'editions are numbered from 1')

export const courseSchema = z.strictObject({
  id: z
    .string()
    .regex(/^[a-z][a-z0-9-]*$/, 'an id must begin with a letter, and have only lower-case letters, digits and hyphens')
    .optional()
    .describe(
      "The name under which learners' work is stored on a learning platform. The first build for a platform adds it. " +
        'Change it only in a copy that is to be another course',
    ),
  title: text.optional().describe('The course\'s name, such as "Distributed systems, autumn term"'),
  summary: text.optional().describe('What the course is about, in one or two sentences for its first page'),
  language: z
    .string()
    .transform((given, context) => {
      const language = readLanguageTag(given)
      if (language === null)
        context.issues.push({ code: 'custom', message: 'this is not a language tag', input: given })
      return language ?? z.NEVER
    })
    .optional()
    .describe(
      'The language of your own lessons, titles and glossary, as a tag such as de, pt-BR or ar. By default English',
    ),
  colour: z
    .string()
    .transform((given, context) => {
      const colour = parseHex(given)
      if (colour === null) context.issues.push({ code: 'custom', message: 'this is not a colour', input: given })
      return colour === null ? z.NEVER : toHex(colour)
    })
    .optional()
    .describe('The colour of links and buttons, in quotes: "#8b1a1a". Each theme uses the nearest readable shade'),
  logo: z
    .string()
    .regex(/^[^/\\]+\.(svg|png|webp)$/i, 'this is not the name of an SVG, PNG or WebP file beside course.yaml')
    .optional()
    .describe('A square image beside course.yaml, such as logo.svg, for the header, the tab and the installed app'),
  demonstration: demonstrationSchema
    .optional()
    .describe('What the first page plays: {lesson, request, fault, captions}. Each build records it'),
  audience: z
    .enum(AUDIENCES)
    .optional()
    .describe(
      'With `class`, the page tells learners what to submit to their instructor, and `build` leaves out the solutions. ' +
        'With `self-study`, the page mentions no instructor. ' +
        'By default `class` if the course has a `title`',
    ),
  guards: z
    .boolean()
    .optional()
    .describe(
      'With true, checks that the starter already passes are regression guards: they can cost points, but earn none. ' +
        'By default, only built-in lessons have guards',
    ),
  help: z
    .enum(HELP_STEPS)
    .optional()
    .describe(
      'The last step of help after a failed check. By default `change`, or `function` in a site without solutions',
    ),
  reports: z
    .string()
    .transform((given, context) => {
      const address = reportAddress(given)
      if (address === null)
        context.issues.push({
          code: 'custom',
          message: 'this must be an email address, or a URL that begins with https://',
          input: given,
        })
      return address ?? z.NEVER
    })
    .optional()
    .describe(
      'Where learners report what is wrong or unclear: course@example.com, or https://github.com/YOU/COURSE/issues',
    ),
  parts: z
    .array(z.union([text, partEntrySchema]))
    .min(1, 'the list is empty')
    .optional()
    .describe(
      'The parts of the course, in order: a list of names, or of {part, title, lessons, without}. ' +
        'By default, the folders of lessons/',
    ),
  edition: editionNumber
    .optional()
    .describe(
      'The edition of the built-in lessons that the course keeps, 1 by default. `faultline editions` changes it',
    ),
  editions: z
    .record(z.string(), editionNumber)
    .nullish()
    .describe('Another edition for single built-in lessons, such as {faultline/postgresql: 2}'),
  further: z
    .array(text)
    .optional()
    .describe('A list of the parts and lessons that are further study. The others make up the core path'),
  furtherBefore: z
    .record(z.iso.date(), z.array(text), 'write a date such as 2026-12-27, and under it a list')
    .optional()
    .describe(
      'What `further` was before it changed, by the day of the change. Those who had finished that core path keep its certificate',
    ),
  testOut: z
    .array(text)
    .optional()
    .describe(
      "A list of core lessons, at most one in each part. Passing one lets a learner skip the part's other core lessons",
    ),
  shortCourse: shortCourseSchema.optional().describe('A shorter path, with its own record'),
  onCall: z
    .array(text)
    .optional()
    .describe('A list of the parts and lessons of a path for working developers, with its own record'),
  skills: z
    .record(text, z.array(text), 'write a skill such as Kafka, and under it a list')
    .refine((skills) => Object.keys(skills).length <= 12, 'a certificate has room for 12 skills')
    .optional()
    .describe('The skills that certificates name, each with the parts and lessons that teach it'),
  drafts: z
    .array(text)
    .optional()
    .describe('A list of your own parts and lessons that are not in the course yet. Used with `parts`'),
})
export type CourseSettings = z.output<typeof courseSchema>
