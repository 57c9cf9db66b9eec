import { isProvedFailure } from '../../contract/check-outcome.ts'
import type { Bug, Challenge } from '../../contract/defence.ts'
import { describeSymptom, type Symptom } from '../../course/review/symptoms.ts'
import type { Changes, Mistake } from './changes.ts'
import { chooseOptions } from './options.ts'
import { writeTemplate } from './own-tests.ts'
import type { SecretDraw } from './secret-draw.ts'
import { runWith, type Subject } from './subject.ts'
import type { Reproduction, Survey } from './survey.ts'
import { needsFault } from './triggers.ts'
import type { Variety } from './variety.ts'

export type Kind = 'bug' | 'harmless' | 'catch'

/** The share of challenges in which a request may crash. More would make that a good guess. */
const CRASHES = 0.2
/** How many mistakes are tried: with the lesson's buttons alone, for each challenge, and for one to catch. */
const TRIES = { first: 5, each: 10, catch: 8 }

interface Tools {
  subject: Subject
  changes: Changes
  survey: Survey
  variety: Variety
  draw: SecretDraw
  seed: string
}

const isCrash = (symptom: Symptom): boolean => symptom.kind === 'status' && (symptom.to === 500 || symptom.to === 0)
/** The same symptom is another question if it takes a fault to bring it about. */
const keyOf = (symptom: Symptom, mistake: Mistake): string => `${needsFault(mistake)} ${describeSymptom(symptom)}`

/** Turns mistakes into challenges, and sees to it that those differ from each other. */
export class Examiner {
  readonly #tools: Tools
  #untried: Mistake[]
  /** These resemble earlier challenges, so they wait until there are no others. */
  readonly #spare: { mistake: Mistake; reproduction: Reproduction }[] = []
  /** The symptoms so far. */
  readonly #used = new Set<string>()
  #crashesLeft: number
  #triesLeft: number

  constructor(tools: Tools, mistakes: Mistake[], count: number) {
    this.#tools = tools
    this.#untried = mistakes
    this.#crashesLeft = Math.ceil(count * CRASHES)
    this.#triesLeft = (count + 1) * TRIES.each
  }

  /** A mistake that the buttons do not show keeps its chance for later. */
  async findFirst(kind: Kind): Promise<Challenge | null> {
    const { survey, variety } = this.#tools
    const likely = this.#untried.filter((one) => !one.isDeclaration && survey.reaches(one))
    for (const mistake of variety.sort(likely).slice(0, TRIES.first)) {
      variety.noteTry(mistake)
      const reproduction = await survey.reproduce(mistake)
      const challenge = reproduction && (await this.#make(kind, mistake, reproduction))
      if (challenge) return challenge
    }
    return null
  }

  async find(kind: Kind): Promise<Challenge | null> {
    const { survey, variety } = this.#tools
    const fitting = new Set(
      this.#untried.filter(
        (one) =>
          (kind !== 'catch' || ['function', 'class'].includes(one.definition.kind)) &&
          survey.reaches(one, kind === 'catch'),
      ),
    )
    for (let tries = 0; this.#triesLeft > 0 && (kind !== 'catch' || tries < TRIES.catch); tries++) {
      const [mistake] = variety.sort(this.#untried.filter((one) => fitting.has(one)))
      if (!mistake || (tries >= TRIES.each && this.#spare.length > 0)) break
      this.#untried = this.#untried.filter((one) => one !== mistake)
      this.#triesLeft--
      variety.noteTry(mistake)
      const reproduction = await survey.reproduce(mistake, kind === 'catch')
      if (!reproduction) continue
      const { symptom } = reproduction
      // Nobody sees the symptom of a bug to catch.
      const isRepeat = kind !== 'catch' && this.#used.has(keyOf(symptom, mistake))
      if (isRepeat || (isCrash(symptom) && this.#crashesLeft <= 0)) {
        this.#spare.push({ mistake, reproduction })
        continue
      }
      const challenge = await this.#make(kind, mistake, reproduction)
      if (challenge) return challenge
    }
    return null
  }

  /** Settles for a mistake that resembles an earlier challenge. */
  async findRepeat(kind: Kind): Promise<Challenge | null> {
    while (this.#spare.length > 0) {
      const { mistake, reproduction } = this.#spare.shift()!
      const challenge = await this.#make(kind, mistake, reproduction)
      if (challenge) return challenge
    }
    return null
  }

  /** [DF2] A harmless review is the twin of a proved bug, so it has the same look, options and cost. */
  async #make(kind: Kind, mistake: Mistake, reproduction: Reproduction): Promise<Challenge | null> {
    const { subject, changes, survey, variety, draw, seed } = this.#tools
    const { id, file, source, definition } = mistake
    const { change, line, twin } = await changes.disguise(mistake, seed)
    const proof = twin && (await survey.prove(change, reproduction, this.#used.size === 0))
    if (!twin || !proof) return null
    if (kind !== 'bug' && !(await survey.isUnchanged(twin, proof))) return null
    const bug: Bug = {
      mistake: { file, source },
      change,
      twin,
      line,
      symptom: describeSymptom(proof.symptom),
      proof: proof.actions,
    }
    if (kind === 'catch' && !(await failsCheck(subject, bug, reproduction.check!))) return null

    this.#untried = this.#untried.filter((one) => one !== mistake)
    this.#used.add(keyOf(proof.symptom, mistake))
    variety.noteChallenge(mistake, proof.actions)
    if (isCrash(proof.symptom)) this.#crashesLeft--
    const { offers } = survey
    if (kind === 'catch') {
      const template = writeTemplate(subject.lesson, offers)
      return { id, bug, question: { kind, file, name: definition.name, lines: definition.lines, template, offers } }
    }
    const options = chooseOptions(proof, survey.possibleSymptoms, (name, items) => draw.shuffle(`${id} ${name}`, items))
    const question = { kind: 'review' as const, change: kind === 'bug' ? change : twin, options, offers }
    return { id, question, ...(kind === 'bug' && { bug }) }
  }
}

/** [DF4] Nobody can be expected to test for a difference that the lesson allows. */
async function failsCheck(subject: Subject, { change }: Bug, name: string): Promise<boolean> {
  const run = runWith(subject, change)
  const request = { run, checks: subject.lesson.checks, seeds: [run.seed], names: [name], untilFailed: true }
  const { results } = await subject.runtime.check(request, { result() {}, log() {} }, subject.world)
  return results.some(isProvedFailure)
}
