import type { LabEvent } from '../../contract/events.ts'
import { applyEdits, type Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { extractActs, isWaiting, requestLine, type Act, type ActOfType } from './acts.ts'
import { listFirstRecipes } from './first-check.ts'
import { describeFit, fitCheck, type FittedCheck } from './fit-check.ts'
import { attemptCheck, explain, type RunCheck } from './try-check.ts'
import { writeCheck } from './write-check.ts'

/** What a learner has done to one version of their code. */
export interface Stretch {
  files: Files
  acts: Act[]
  /** What they had done before in the same run. */
  earlier: Act[]
}

export interface Project {
  files: Files
  lab: Lab
  /** The oldest first. */
  stretches: readonly Stretch[]
  /** Runs checks on a version of the code, with at least two seeds. */
  runOn(files: Files): RunCheck
}

/** `text` is null if no check is good enough to offer. `report` tells the learner how the trial went. */
export interface ProjectCheck {
  text: string | null
  report: string
}

type Request = ActOfType<'http'>

const HEADER = `"""Checks are pytest functions. Each gets \`lab\`: all your services, freshly started.

    lab.get(url), lab.post(url, json=...)   send a request and wait for the response
    lab.sleep(5), lab.wait(condition)       let virtual time pass
    lab.crash(name), lab.restart(name)      kill a service and start it again
    with lab.fault("down", to=name):        inject a fault for the length of a block
    lab.logs(name), lab.messages(broker)    see what has happened

Type "lab." in a check to see the rest.
"""

`
const ABOUT = { name: 'responds', title: 'The requests that I have sent get the right responses' }

const isRequest = (act: Act): act is Request => act.type === 'http'
const isFault = ({ type }: Act): boolean => ['arm', 'crash', 'stop'].includes(type)
const statusOf = ({ outcomes }: Request): number => Math.max(...outcomes.map(({ status }) => status))

/** Cuts a run, which began with `files`, at its edits. Returns the parts in which a request has got a response. */
export function splitAtEdits(files: Files, events: readonly LabEvent[]): Stretch[] {
  const starts = [{ seq: -1, files }]
  for (const event of events)
    if (event.kind === 'command' && 'files' in event.command && Object.keys(event.command.files ?? {}).length > 0)
      starts.push({ seq: event.seq, files: applyEdits(starts.at(-1)!.files, event.command.files!) })
  // Without a fault, a request gets no response if its address is mistyped or its service is still starting.
  const isTelling = (act: Act, i: number, acts: Act[]): boolean =>
    !isWaiting(act) && (!isRequest(act) || statusOf(act) > 0 || acts.slice(0, i).some(isFault))
  const all = extractActs(events).filter(isTelling)
  return starts.flatMap((start, i) => {
    const acts = all.filter(({ seq }) => seq >= start.seq && seq < (starts[i + 1]?.seq ?? Infinity))
    const earlier = all.filter(({ seq }) => seq < start.seq)
    return acts.some(isRequest) ? [{ files: start.files, acts, earlier }] : []
  })
}

/** [PG18] Writes a check of what the learner did last, and tries it on their code. */
export async function generateProjectCheck(project: Project): Promise<ProjectCheck> {
  const last = project.stretches.at(-1)
  if (last === undefined) return generateFirstCheck(project)
  const run = project.runOn(project.files)
  // Status 500 is never what the learner wants, and its fix may change every later response.
  const error = last.acts.find(
    (act, i): act is Request => isRequest(act) && statusOf(act) === 500 && !last.acts.slice(0, i).some(isFault),
  )
  const acts = last.acts.filter(({ seq }) => seq < (error?.seq ?? Infinity))
  const fitted = await fitCheck({ ...ABOUT, acts, earlier: last.earlier }, run)
  if (fitted.failure !== null) {
    const reason = explain('Your code fails it in a fresh lab', { message: fitted.failure })
    return refuse(`${reason} Restart the lab, send your requests again, and then press New check.`)
  }
  if (error) return demandFix(fitted, error, run)
  const text = HEADER + writeCheck(fitted.recipe)
  const count = acts.filter(isRequest).length
  const added = `Added a check of your last ${count === 1 ? 'request' : `${count} requests`}. Your code passes it.`
  return { text, report: [added, ...(await tryOnEarlierCode(text, project)), ...describeFit(fitted)].join(' ') }
}

const refuse = (reason: string): ProjectCheck => ({ text: null, report: `No check was added. ${reason}` })

async function demandFix({ recipe }: FittedCheck, error: Request, run: RunCheck): Promise<ProjectCheck> {
  const claims = [{ kind: error.times > 1 ? 'none-500' : 'served' } as const]
  const text = HEADER + writeCheck({ ...recipe, steps: [...recipe.steps, { ...error, claims }] })
  const attempt = await attemptCheck(text, run)
  const got = `${requestLine(error.request)} got status 500`
  if (attempt.outcome === 'broken') return refuse(explain('It could not run', attempt))
  if (attempt.outcome === 'passed')
    return refuse(`${got}, but does not in a fresh lab. Restart the lab, and send your requests again.`)
  return { text, report: `Added a check that fails until you fix this bug: ${got}.` }
}

/** If an edit has changed the response to a request, the check should notice the code from before that edit. */
async function tryOnEarlierCode(text: string, { stretches, runOn }: Project): Promise<string[]> {
  const gistOf = ({ request }: Request): string => JSON.stringify([request.method, request.url, request.body])
  const resultOf = (act: Request): string => `${statusOf(act)} ${act.outcomes[0]!.body}`
  const { acts, files } = stretches.at(-1)!
  const latest = new Map(acts.filter(isRequest).map((act) => [gistOf(act), resultOf(act)]))
  const differs = (act: Request): boolean => (latest.get(gistOf(act)) ?? resultOf(act)) !== resultOf(act)
  const before = stretches.findLast(
    (one) => one.acts.filter(isRequest).some(differs) && JSON.stringify(one.files) !== JSON.stringify(files),
  )
  if (before === undefined) return []
  const { outcome } = await attemptCheck(text, runOn(before.files))
  if (outcome === 'broken') return []
  return outcome === 'failed'
    ? ['Your code from before the edit fails it.']
    : ['So does your code from before the edit, so the check does not guard that edit.']
}

async function generateFirstCheck({ lab, files, runOn }: Project): Promise<ProjectCheck> {
  const recipes = listFirstRecipes(lab, files)
  const hint = 'To check responses, send some requests and press New check again.'
  const all = HEADER + writeCheck(...recipes)
  const attempt = await attemptCheck(all, runOn(files))
  if (attempt.outcome === 'passed') return { text: all, report: `Added checks that your code passes. ${hint}` }
  const text = HEADER + writeCheck(recipes[0]!)
  const first = text === all ? attempt : await attemptCheck(text, runOn(files))
  if (first.outcome !== 'passed') return refuse(explain('Your code fails the simplest one', first))
  const omitted = explain('A check of recovery from a crash was left out, because it fails', attempt)
  return { text, report: `Added a check that your code passes. ${omitted} ${hint}` }
}
