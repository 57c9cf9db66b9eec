import type { JSHandle } from '@playwright/test'
import type { WorldCommand } from '../../../src/contract/commands.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { MS, SECOND, type Ns } from '../../../src/lib/time.ts'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'
import { clockText } from '../../../src/views/reducers/units.ts'
import { expect, type Page } from '../test.ts'
import { lessonStores } from './stores.ts'

export type ShownLesson = Pick<Lesson, 'prose' | 'requests' | 'faults' | 'steps' | 'solution'> & { isSitting: boolean }

/** Longer than any response of the course takes, and than any lab needs to start. */
const PATIENCE = 150 * SECOND

/**
 * The page's lab, with its clock in the test's hands. Virtual time passes only when the test says so, as it does in an
 * experiment, so each click happens at the same moment on a fast machine and on a slow one.
 */
export class HeldLab {
  readonly #page: Page
  readonly #stores: JSHandle<LessonStores>
  /** The events of this run that concern processes, and the learner's own requests. */
  events: LabEvent[] = []
  #read = 0
  #now: Ns = 0

  private constructor(page: Page, stores: JSHandle<LessonStores>) {
    this.#page = page
    this.#stores = stores
  }

  static async of(page: Page): Promise<HeldLab> {
    return new HeldLab(page, await lessonStores(page))
  }

  lesson(): Promise<ShownLesson> {
    return this.#stores.evaluate(({ lesson: { prose, requests, faults, steps = [], solution, sitting } }) => ({
      prose,
      requests,
      faults,
      steps,
      solution,
      isSitting: sitting !== undefined,
    }))
  }

  /** Returns the learner's version of a file. */
  file(path: string): Promise<unknown> {
    return this.#stores.evaluate(({ workspace }, name) => workspace.getState().files[name], path)
  }

  /** Describes each check that did not pass, or why none could run. */
  failedChecks(): Promise<string[]> {
    return this.#stores.evaluate(({ checks }) => {
      const { results, failure } = checks.getState()
      if (failure !== null) return [`${failure.title}: ${failure.detail}`]
      return results
        .filter(({ outcome }) => outcome !== 'passed')
        .map(({ id, seed, outcome, explanation }) => `${id}, seed ${seed}, ${outcome}: ${explanation}`)
    })
  }

  /** Calls `press`, which starts a run, and lets time pass until the services are up. */
  async start(press: () => Promise<void>): Promise<void> {
    const before = await this.#stores.evaluate(({ run }) => {
      run.setState({ driven: true, pace: { mode: 'paused' } })
      return run.getState().runId
    })
    await press()
    const failure = await this.#page.waitForFunction(
      ([{ run }, old]) => {
        const { runId, status, failure, problems } = run.getState()
        if (runId === old || status === 'starting') return null
        return { detail: status === 'paused' ? '' : (failure?.detail ?? problems[0]?.message ?? status) }
      },
      [this.#stores, before] as const,
      { timeout: 180_000, polling: 50 },
    )
    const { detail } = (await failure.jsonValue())!
    if (detail !== '') throw new Error(`the lab did not start: ${detail}`)
    this.events = []
    this.#read = this.#now = 0
    await this.untilUp()
  }

  /** Lets time pass until each service with a port listens or has ended, and then for another second. */
  async untilUp(): Promise<void> {
    const servers = await this.#stores.evaluate(({ run }) =>
      run
        .getState()
        .lab!.services.flatMap((one) => (one.ports.length > 0 && !one.function && !one.workload ? [one.name] : [])),
    )
    const isUp = (service: string): boolean => {
      const starts = this.events.filter((event) => event.kind === 'process.start' && event.service === service)
      const latest = (process: string) => this.events.findLast((event) => event.process === process)!
      return starts.length > 0 && starts.every(({ process }) => latest(process).kind !== 'process.start')
    }
    await this.until('the services did not come up', () => servers.every(isUp))
    await (this.events.some(({ kind }) => kind === 'cluster.pod') ? this.#untilRolledOut() : this.pass(SECOND))
  }

  /** A starter's pods may never become ready, so this gives up after a minute. */
  async #untilRolledOut(): Promise<void> {
    const end = this.#now + 60 * SECOND
    const isRolledOut = (): boolean => {
      const pods = new Map(
        this.events.flatMap((event) => (event.kind === 'cluster.pod' ? [[event.process, event]] : [])),
      )
      return [...pods.values()].every(({ ready, status }) => ready || status === 'Completed' || status === 'Deleted')
    }
    await this.until('the pods did not come up', () => isRolledOut() || this.#now >= end)
    // Services follow their pods with a delay.
    await this.pass(3 * SECOND)
  }

  showTerminal(): Promise<void> {
    return this.#stores.evaluate(({ ui }) => ui.getState().showPanel('terminal'))
  }

  /** Lets time pass until the condition holds. The stretches grow with the wait, because the page draws each one. */
  async until(otherwise: string, holds: () => boolean, patience = PATIENCE): Promise<void> {
    const began = this.#now
    do {
      const waited = this.#now - began
      if (waited >= patience) throw new Error(`${otherwise} within ${patience / SECOND} s of virtual time`)
      await this.pass(waited === 0 ? 20 * MS : Math.max(100 * MS, waited / 2))
    } while (!holds())
  }

  async pass(time: Ns): Promise<void> {
    this.#now += Math.round(time)
    await this.#stores.evaluate(
      ({ run }, t) =>
        new Promise<void>((resolve, reject) => {
          const look = (): void => {
            const { clock, status, summary } = run.getState()
            const isOver = status !== 'running' && status !== 'paused'
            if (!isOver && (clock.now < t || clock.pace.mode !== 'paused')) return
            leave()
            if (isOver) reject(new Error(`the lab has stopped: ${summary?.detail ?? status}`))
            else resolve()
          }
          const leave = run.subscribe(look)
          run.getState().setPace({ mode: 'until', t })
        }),
      this.#now,
    )
    await this.readEvents()
  }

  /** Catches up with the log, without letting time pass. */
  async readEvents(): Promise<void> {
    const { events, count } = await this.#stores.evaluate(({ run }, from) => {
      const log = run.getState().events
      const isWanted = (event: LabEvent): boolean =>
        event.kind === 'command' ||
        event.kind === 'kubectl' ||
        event.kind.startsWith('cluster.') ||
        event.kind.startsWith('process.') ||
        ('request' in event && event.request !== undefined)
      return { events: log.slice(from).filter(isWanted), count: log.length }
    }, this.#read)
    this.events.push(...events)
    this.#read = count
  }

  /** Waits until the page shows the lab's present. It draws a busy lab with some delay. */
  async drawn(): Promise<void> {
    const clock = this.#page.locator('time[aria-label^="Virtual time"]')
    await expect(clock, 'the page shows the present').toHaveText(clockText(this.#now))
  }

  /** Sends a command for which the text has no link, as an experiment would. */
  async command(command: WorldCommand): Promise<void> {
    await this.#stores.evaluate(({ run }, one) => run.getState().send(one), command)
    await this.pass(100 * MS)
  }
}
