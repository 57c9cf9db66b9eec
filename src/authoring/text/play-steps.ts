import type { LabEvent } from '../../contract/events.ts'
import { computeFileEdits } from '../../contract/files.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import type { CueOf } from '../../contract/lesson-script.ts'
import type { Condition } from '../../contract/lesson-steps.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { SECOND } from '../../lib/time.ts'
import { describeWait } from '../../views/reducers/describe-wait.ts'
import { fillRequest } from '../../views/reducers/fill-request.ts'
import { metConditions, type Miss } from '../../views/reducers/step-conditions.ts'
import type { Mistake, Move, PlayedLesson } from './moves.ts'
import { Performer } from './performer.ts'
import type { Stage } from './stage.ts'

/** How long a step may wait for something that happens by itself, such as a message or a pod's restart. */
const PATIENCE = 300 * SECOND

/** Sees each move with its events, once it has been made. */
export type Onlooker = (move: Move, events: readonly LabEvent[]) => Promise<void>

/** [D60] Makes the moves in one lab. Each condition of a step must come true between the previous step and its end. */
export async function playSteps(
  stage: Stage,
  lesson: PlayedLesson,
  moves: readonly Move[],
  onlooker?: Onlooker,
): Promise<Mistake[]> {
  const player = new StepPlayer(stage, lesson)
  for (const move of moves) {
    try {
      const events = await player.make(move)
      await onlooker?.(move, events)
    } catch (error) {
      const message = `the text cannot be followed from here: ${getErrorMessage(error)}`
      return [...player.mistakes, { line: move.cue.line, message, help: '' }]
    }
  }
  return player.mistakes
}

const isLogged = ({ on }: Condition): boolean => on !== 'file' && on !== 'check'

class StepPlayer {
  readonly mistakes: Mistake[] = []
  readonly #stage: Stage
  readonly #lesson: PlayedLesson
  readonly #performer: Performer
  /** The conditions of all steps, and the index of each step's first. */
  readonly #conditions: Condition[] = []
  readonly #firsts: number[] = []
  readonly #reducer: ReturnType<typeof metConditions>
  #run: { events: readonly LabEvent[]; read: number; view: ReturnType<ReturnType<typeof metConditions>['create']> }
  /** What has come true, and what has been missed, since the previous step. */
  readonly #met = new Set<number>()
  readonly #misses = new Map<number, Miss>()
  /** The step that the moves lead to. */
  #step = 0

  constructor(stage: Stage, lesson: PlayedLesson) {
    this.#stage = stage
    this.#lesson = lesson
    this.#performer = new Performer(stage, {})
    for (const { when } of lesson.steps ?? []) this.#firsts.push(this.#conditions.push(...when) - when.length)
    this.#reducer = metConditions(this.#conditions)
    this.#run = { events: [], read: 0, view: this.#reducer.create() }
  }

  async make({ cue, act, files }: Move): Promise<readonly LabEvent[]> {
    this.#performer.files = files
    if (cue.is === 'end of step') await this.#finishStep(cue)
    if (cue.is !== 'action') return []
    // A panel shows the lab, so the learner has started it.
    if (cue.link?.kind === 'panel') await this.#performer.catchUp()
    if (act === undefined) return []
    if (act.do !== 'run') await this.#performer.catchUp()
    const from = this.#stage.events.length
    if (act.do === 'send') this.#checkPlaceholders(act.request, cue.line)
    await this.#performer.perform(act, cue.link)
    this.#readLog()
    const events = this.#stage.events.slice(from)
    if (act.do === 'kubectl') this.#checkExitCode(act.args, events, cue.line)
    return events
  }

  #readLog(): void {
    const { events } = this.#stage
    if (this.#run.events !== events) this.#run = { events, read: 0, view: this.#reducer.create() }
    const { view, read } = this.#run
    this.#reducer.apply(view, events, read)
    this.#run.read = events.length
    for (const i of view.met) this.#met.add(i)
    for (const [i, miss] of view.misses) this.#misses.set(i, miss)
    view.met.clear()
    view.misses.clear()
  }

  async #finishStep({ step, lines }: CueOf<'end of step'>): Promise<void> {
    const { title, when } = this.#lesson.steps![step]!
    const first = this.#firsts[step]!
    const listOpen = (): Condition[] => {
      this.#readLog()
      return when.filter((condition, i) => isLogged(condition) && !this.#met.has(first + i))
    }
    if (listOpen().length > 0) await this.#performer.catchUp()
    await this.#performer.until(() => !listOpen().some((condition) => this.#mayStillCome(condition)), PATIENCE)
    for (const condition of listOpen()) {
      const i = when.indexOf(condition)
      const miss = this.#misses.get(first + i)
      const message = `“${title}” waits for ${describeWait(condition, miss, this.#lesson)}`
      this.mistakes.push({
        line: lines[i]!,
        message: miss ? message : `${message}, but following the text does not bring that about`,
        help: `${this.#describeScene()} If the learner has done something without a link, such as editing code or clearing a fault, say so with a do: link.`,
      })
    }
    this.#met.clear()
    this.#misses.clear()
    this.#step = step + 1
  }

  #describeScene(): string {
    const { files, status } = this.#performer
    const isStarter = Object.keys(computeFileEdits(buildStarterFiles(this.#lesson), files)).length === 0
    const active = [...status.faults.armed.keys()].map((name) => `“${name}”`)
    return `Here the code is ${isStarter ? 'still the starter' : 'edited'}, and ${active.join(' and ') || 'no fault'} ${active.length > 1 ? 'are' : 'is'} active.`
  }

  /** Waiting costs real time in a busy lab, so it ends when only the learner could meet the condition. */
  #mayStillCome(condition: Condition): boolean {
    const { waiting, faults } = this.#performer.status
    if (condition.on === 'fault')
      return condition.is === 'cleared' && [...faults.armed.values()].some(({ scope }) => scope.duration !== undefined)
    const isLearners = condition.on === 'kubectl' || (condition.on === 'call' && condition.to.path !== undefined)
    return !isLearners || waiting.size > 0
  }

  /** A body may hold such braces for reasons of its own, but a URL would not. */
  #checkPlaceholders(request: PlayedLesson['requests'][number], line: number): void {
    const [name] = fillRequest({ ...request, body: '' }, this.#stage.events).missing
    if (name === undefined) return
    this.mistakes.push({
      line,
      message: `“${request.name}” needs {{${name}}}, but no earlier response has a field or header of that name`,
      help: 'Link to the request that returns it first.',
    })
  }

  #checkExitCode(args: string[], events: readonly LabEvent[], line: number): void {
    const output = events.filter((event) => event.kind === 'kubectl')
    const id = events.flatMap((one) =>
      one.kind === 'command' && one.command.type === 'kubectl' ? one.command.id : [],
    )[0]
    const own = output.filter((event) => event.id === id)
    const isExpected = this.#lesson.steps?.[this.#step]?.when.some(
      (one) => one.on === 'kubectl' && !one.succeeds && one.words.every((word) => args.includes(word)),
    )
    if (isExpected || !own.some(({ code }) => code)) return
    const said = own.map(({ stderr }) => stderr).join('')
    this.mistakes.push({
      line,
      message: `\`${kubectlLine(args)}\` fails: ${said.trim().split('\n')[0]}`,
      help: `If it is meant to, put it into an exercise with \`when: kubectl ${args[0]} fails\`.`,
    })
  }
}
