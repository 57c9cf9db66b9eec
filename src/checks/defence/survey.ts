import type { Change, Offers } from '../../contract/defence.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import { isMachineFailure } from '../../contract/machine-failure.ts'
import type { Action } from '../../contract/review.ts'
import { compareOutcomes, hasDifference } from '../../course/review/compare.ts'
import { describeSymptom, findSymptoms, listPossibleSymptoms, type Symptom } from '../../course/review/symptoms.ts'
import { runTrials, type Outcome, type TrialOptions } from '../../course/review/trial.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Mistake } from './changes.ts'
import { OfferList } from './offers.ts'
import { aimAt, shorten, type Script } from './probes.ts'
import { recordChecks } from './record-checks.ts'
import { scriptOfLog, scriptsOfButtons } from './scripts.ts'
import { runWith, type Subject } from './subject.ts'
import { scriptsOfTriggers } from './triggers.ts'

/** An editor would have underlined such a mistake, so nobody would send it for review. */
const NONSENSE = /^(NameError|UnboundLocalError|(Attribute|Type)Error: (?!.*NoneType))/m
/** A change may cause this many times the events of the longest script. Beyond that, it is taken to loop for ever. */
const EVENTS = { factor: 2, least: 2000 }
const REACHED = /<reached ([^>]+)>/g

/** Steps of which the last shows a mistake. */
export interface Reproduction extends Script {
  symptom: Symptom
}

export interface Proof {
  actions: Action[]
  /** What they bring about without the change. */
  main: Outcome
  symptom: Symptom
  /** All that the proof shows. */
  symptoms: Symptom[]
}

const actionsOf = ({ steps }: Script): Action[] => steps.map(({ action }) => action)

/** [DF1] Learns what a change does, by playing the lesson's buttons and the traffic of its checks on it. */
export class Survey {
  readonly #subject: Subject
  readonly #offers: OfferList
  readonly #marked: Files
  readonly #scripts: Script[] = []
  #mostEvents = EVENTS.least

  /** `marked`: the learner's files in a form that reports its coverage. */
  constructor(subject: Subject, marked: Files) {
    this.#subject = subject
    this.#marked = marked
    this.#offers = new OfferList(subject.lesson.faults, subject.run.lab)
  }

  get offers(): Offers {
    return this.#offers.offers
  }

  /** What could differ in the runs so far. */
  get possibleSymptoms(): Symptom[] {
    return this.#scripts.flatMap(({ steps }) =>
      steps.flatMap(({ action, outcome }) => listPossibleSymptoms(action, outcome.effects)),
    )
  }

  /** Returns whether there are any. Unlike checks, they need no recording. */
  async addButtons(): Promise<boolean> {
    await this.#add(scriptsOfButtons(this.#subject.lesson, this.#offers).map((actions) => ({ actions })))
    return this.#scripts.length > 0
  }

  async addChecks(names: string[]): Promise<void> {
    const services = this.#subject.run.lab.services.map(({ name }) => name)
    const recorded = await recordChecks(this.#subject, names)
    const retold = recorded.map(({ check, log }) => ({ check, actions: scriptOfLog(log, this.#offers, services) }))
    const distinct = new Map(retold.map((one) => [canonicalJson(one.actions), one]))
    await this.#add([...distinct.values()].filter(({ actions }) => actions.length > 0).slice(0, 2 * names.length))
  }

  /** Latent mistakes need faults that the lesson's own scripts may lack. */
  async addTriggers(): Promise<void> {
    const calm = this.#scripts.find(
      ({ steps }) =>
        steps.some(({ outcome }) => outcome.links.length > 0) && steps.every(({ action }) => action.do !== 'inject'),
    )
    const steps = calm?.steps.map(({ action, outcome }) => ({ action, callees: outcome.links.map(({ to }) => to) }))
    const scripts = scriptsOfTriggers(steps ?? [], this.#offers, this.#subject.run.lab)
    await this.#add(scripts.map((actions) => ({ actions })))
  }

  /** Whether any script gets to a mistake. With `inChecks`, only those of checks count. */
  reaches(mistake: Mistake, inChecks = false): boolean {
    return aimAt(mistake, this.#scriptsFor(inChecks)).length > 0
  }

  /** Finds steps that show a mistake. With `inChecks`, it has to show in a response to a check. */
  async reproduce(mistake: Mistake, inChecks = false): Promise<Reproduction | null> {
    const scripts = aimAt(mistake, this.#scriptsFor(inChecks))
    let found = null as Reproduction | null
    const nonsensical = new Set<number>()
    const onEvents = (number: number, steps: LabEvent[][]): void => {
      if (steps.flat().some((event) => event.kind === 'stderr' && NONSENSE.test(event.text))) nonsensical.add(number)
    }
    const until = (branch: Outcome, number: number): boolean => {
      if (nonsensical.has(number)) return true
      const script = scripts[number]!
      const main = { steps: script.steps.map(({ outcome }) => outcome), evidence: '' }
      const all = findSymptoms(actionsOf(script), main, branch).flatMap((symptoms, i) =>
        symptoms.map((symptom) => ({ ...script, steps: script.steps.slice(0, i + 1), symptom })),
      )
      found =
        all.find(({ symptom }) => ['status', 'field'].includes(symptom.kind)) ?? (inChecks ? null : (all[0] ?? null))
      return found !== null
    }
    await this.#tryOn(mistake, scripts.map(actionsOf), { until, onEvents })
    return found
  }

  /**
   * [DF3] Shortens a reproduction to a proof within the limits, and runs that without the change and with it.
   * `isAwaited`: it tries only the likeliest selection of steps.
   */
  async prove(change: Change, { steps, symptom }: Reproduction, isAwaited: boolean): Promise<Proof | null> {
    const trials = shorten(steps).slice(isAwaited ? -1 : 0)
    const main = await this.#tryOn(undefined, trials)
    let proof = null as Proof | null
    const until = (branch: Outcome, number: number): boolean => {
      const shown = findSymptoms(trials[number]!, main[number]!, branch)
      const length = 1 + shown.findIndex((all) => all.map(describeSymptom).includes(describeSymptom(symptom)))
      if (length === 0) return false
      const outcome = { ...main[number]!, steps: main[number]!.steps.slice(0, length) }
      proof = { actions: trials[number]!.slice(0, length), main: outcome, symptom, symptoms: shown.flat() }
      return true
    }
    await this.#tryOn(change, trials.slice(0, main.length), { until })
    return proof
  }

  /** Whether a proof comes out as in the learner's own project. */
  async isUnchanged(change: Change, { actions, main }: Proof): Promise<boolean> {
    const [branch] = await this.#tryOn(change, [actions])
    return branch !== undefined && !hasDifference(compareOutcomes(main, branch))
  }

  #scriptsFor(inChecks: boolean): Script[] {
    return this.#scripts.filter(({ check }) => !inChecks || check !== undefined)
  }

  async #add(scripts: { actions: Action[]; check?: string }[]): Promise<void> {
    if (scripts.length === 0) return
    const run = runWith(this.#subject)
    const blocks: Set<string>[][] = []
    const onEvents = (number: number, steps: LabEvent[][]): void => {
      blocks[number] = steps.map(readBlocks)
      this.#mostEvents = Math.max(this.#mostEvents, EVENTS.factor * (steps.flat().at(-1)?.seq ?? 0))
    }
    const outcomes = await runTrials(
      this.#subject.runtime,
      { ...run, files: { ...run.files, ...this.#marked } },
      scripts.map(({ actions }) => actions),
      { world: this.#subject.world, onEvents },
    )
    for (const [i, { actions, check }] of scripts.entries())
      this.#scripts.push({
        check,
        steps: actions.map((action, step) => ({
          action,
          outcome: outcomes[i]!.steps[step]!,
          blocks: blocks[i]![step]!,
        })),
      })
  }

  /** Returns no outcomes if the changed lab does not start, or never finishes. */
  async #tryOn(change: Change | undefined, trials: Action[][], options: TrialOptions = {}): Promise<Outcome[]> {
    if (trials.length === 0) return []
    const { runtime, world } = this.#subject
    const run = runWith(this.#subject, change)
    const limits = { ...run.limits, events: this.#mostEvents }
    return runTrials(runtime, { ...run, limits }, trials, { world, ...options }).catch((error: unknown) => {
      if (isMachineFailure(getErrorMessage(error))) throw error
      return []
    })
  }
}

/** Returns the blocks of code that have reported their coverage. */
export const readBlocks = (events: readonly LabEvent[]): Set<string> =>
  new Set(
    events.flatMap((event) =>
      event.kind === 'stderr' ? [...event.text.matchAll(REACHED)].map(([, block]) => block!) : [],
    ),
  )
