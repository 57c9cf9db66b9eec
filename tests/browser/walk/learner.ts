import type { WorldCommand } from '../../../src/contract/commands.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { PANEL_TITLES, type PanelId } from '../../../src/contract/panels.ts'
import { slug } from '../../../src/course/lesson/slug.ts'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { editedText } from '../../lessons/walk-line.ts'
import { openFile, replaceFile, SLOW, chooseLayout, showMap } from '../page.ts'
import { expect, type Locator, type Page } from '../test.ts'
import type { HeldLab, ShownLesson } from './held-lab.ts'
import type { Link, Move } from './plan.ts'
import { CONTENT, testId } from './sights.ts'
import type { Witness } from './witness.ts'

const LINKS = 'article :is(a[data-request], a[data-fault], a[data-panel], a[data-file], a[data-kubectl])'
const PROBE = { timeout: 50 }

/** Does what a learner does in the page, and has the witness look after each click. */
export class Learner {
  readonly #page: Page
  readonly #lab: HeldLab
  readonly #lesson: ShownLesson
  readonly #witness: Witness
  #isChecked = false
  /** What went wrong when Check was pressed. */
  failedChecks: string[] = []

  constructor(page: Page, lab: HeldLab, lesson: ShownLesson, witness: Witness) {
    this.#page = page
    this.#lab = lab
    this.#lesson = lesson
    this.#witness = witness
  }

  #button(name: string | RegExp): Locator {
    return this.#page.getByRole('button', { name, exact: true })
  }

  run(): Promise<void> {
    const run = this.#page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: /^Run( again)?$/ })
    return this.#lab.start(() => run.click())
  }

  /** Pastes the solution's files into the editor. The held lab takes no edits, so it has to be run again. */
  async solve(): Promise<void> {
    for (const [path, text] of Object.entries(this.#lesson.solution)) {
      await this.#paste(path, text as string)
    }
  }

  async #paste(path: string, text: string): Promise<void> {
    const own = await this.#lab.file(path)
    if (own === text) return
    await (own === undefined ? this.#addFile(path) : openFile(this.#page, path))
    await replaceFile(this.#page, text)
    await expect.poll(() => this.#lab.file(path), `${path} is pasted`).toBe(text)
  }

  async #addFile(path: string): Promise<void> {
    await this.#page.keyboard.press('Alt+n')
    await this.#page.getByRole('dialog').getByRole('textbox').fill(path)
    await this.#page.keyboard.press('Enter')
  }

  /** Presses Check, unless it has been pressed already. */
  async check(): Promise<void> {
    if (this.#isChecked) return
    this.#isChecked = true
    await this.#button('Check').click()
    const outcome = this.#page.getByRole('status').filter({ hasText: /All passed|\d+ failed|could not run/ })
    await expect(outcome.first()).toBeVisible({ timeout: 4 * SLOW.timeout })
    await this.#witness.sees('the result of the checks', CONTENT.checks!)
    this.failedChecks = await this.#lab.failedChecks()
  }

  async clearFaults(): Promise<void> {
    const active = this.#page.locator('article a[data-fault][data-armed]')
    while ((await active.count()) > 0) await this.#clickFault(active.first())
  }

  async make(move: Move): Promise<void> {
    const { verb, name, link, sight } = move
    if (sight?.after !== undefined) await this.#lab.pass(sight.after * SECOND)
    if (verb === 'wait') return this.#lab.pass(Number(name) * SECOND)
    if (verb === 'crash' || verb === 'stop' || verb === 'restart') await this.#actOnMap(verb, name)
    else if (verb === 'edit')
      await this.#paste(name, editedText(move, await this.#lab.file(name), this.#lesson.solution[name]))
    else if (name.startsWith('kubectl ')) await this.#kubectl(move)
    else if (link === undefined) await this.#lab.command(commandFor(move, this.#lesson))
    else if (link.kind === 'request') await this.#send(move, link)
    else if (link.kind === 'fault') await this.#setFault(verb, link)
    else if (link.kind === 'file') await this.#openFile(link)
    else await this.#openPanel(move, link)
    await this.#witness.looksAround()
  }

  /** Unfolds the hint that contains the link, or shows the explanation that follows a prediction. */
  async #find({ index }: Link): Promise<Locator> {
    const link = this.#page.locator(LINKS).nth(index)
    const hint = link.locator('xpath=ancestor::details[not(@open)]/summary')
    if ((await hint.count()) > 0) await hint.click()
    await link.evaluate((anchor) =>
      anchor.closest<HTMLElement>('.callout-predict .why')?.style.setProperty('display', 'block'),
    )
    return link
  }

  async #send({ verb, sight }: Move, link: Link): Promise<void> {
    const lab = this.#lab
    const from = lab.events.length
    await (await this.#find(link)).click()
    const ends = () => endsOfRequests(lab.events.slice(from))
    await lab.until('nothing was sent', () => ends().length > 0)
    if (verb === 'send' && ends().includes(undefined)) await lab.until('no response came', () => ends().every(Boolean))
    await lab.drawn()

    if (ends().includes(undefined)) return this.#witness.sees('the request', '[aria-label="Response"]')
    // Of several requests, the panel shows the one with the worst outcome.
    const responses = ends().flatMap((end) => (end?.kind === 'http.response' ? [end] : []))
    const isAnswered = responses.length === ends().length
    const statuses = new RegExp([...new Set(responses.map(({ status }) => status))].join('|'))
    await this.#witness.sees('the status', CONTENT.requests!, isAnswered ? statuses : undefined)
    if (isAnswered && responses.every(({ body }) => body.size > 0))
      await this.#witness.sees('the body', testId('response-body'), sight?.shows)
    const isGood = isAnswered && responses.every(({ status }) => status < 400)
    await this.#witness.mayPhotograph(isGood ? 'request' : 'failing request')
  }

  /** Clicks the command's link, or types it if the text has none. */
  async #kubectl({ verb, name, link, sight }: Move): Promise<void> {
    const lab = this.#lab
    const from = lab.events.length
    if (sight?.watching) await chooseLayout(this.#page, 'Watch')
    if (link !== undefined) await (await this.#find(link)).click()
    else {
      await lab.showTerminal()
      const line = this.#page.locator('#terminal-line:not([readonly])')
      await line.fill(name)
      await line.press('Enter')
    }
    const output = () => lab.events.slice(from).filter((event) => event.kind === 'kubectl')
    const code = () => output().find((event) => event.code !== undefined)?.code
    // A command that takes no virtual time ends while the lab is held, so the terminal may never be seen waiting.
    const isSent = async (): Promise<boolean> => {
      await lab.readEvents()
      return output().length > 0 || this.#page.locator('#terminal-line[readonly]').isVisible()
    }
    await expect.poll(isSent, { message: `${name} is sent`, ...SLOW }).toBe(true)
    // A command that the walk leaves out may be one that never ends.
    await lab.until(
      `${name} did not end`,
      () => code() !== undefined || (verb === 'try' && output().length > 0),
      900 * SECOND,
    )
    await lab.drawn()
    if (verb !== 'try' && (code() === 0) !== (verb === 'kubectl'))
      await this.#witness.reports(
        `exit code ${code()}: ${output()
          .map(({ stderr }) => stderr)
          .join('')}`,
      )
    if (code() === undefined) await this.#button(/^Stop waiting/).click()
    else await this.#witness.sees('the output', sight?.at ?? CONTENT.terminal!, sight?.shows)
    await this.#witness.mayPhotograph(sight === undefined ? 'request' : 'promise')
  }

  /** A fault that has struck is still active, and the text says to click its link twice. */
  async #setFault(verb: string, link: Link): Promise<void> {
    const anchor = await this.#find(link)
    await this.#lab.drawn()
    const isActive = (await anchor.getAttribute('data-armed')) !== null
    if (isActive) await this.#clickFault(anchor)
    if (verb === 'inject' || (verb === 'toggle' && !isActive)) await this.#clickFault(anchor)
  }

  async #clickFault(anchor: Locator): Promise<void> {
    const from = this.#lab.events.length
    await anchor.click()
    await this.#lab.until('the link did nothing', () => this.#lab.events.slice(from).some(isCommand))
    await this.#lab.drawn()
  }

  async #actOnMap(verb: 'crash' | 'stop' | 'restart', service: string): Promise<void> {
    await this.#lab.drawn()
    await showMap(this.#page)
    const name = new RegExp(`^Service ${service}\\s*:`)
    await this.#page.getByRole('region', { name: 'Service map' }).getByRole('button', { name }).click()
    await this.#button({ crash: 'Crash', stop: 'Stop', restart: 'Restart' }[verb]).click()
    await (verb === 'restart' ? this.#lab.untilUp() : this.#lab.pass(verb === 'stop' ? 11 * SECOND : 10 * MS))
    await this.#lab.drawn()
  }

  async #openFile(link: Link): Promise<void> {
    await (await this.#find(link)).click()
    const tab = `[aria-label="Open files"] [aria-pressed="true"][title="${link.name}"]`
    await this.#witness.sees('the tab of the file', tab)
    // The solution may be shorter than the starter, whose lines the link counts.
    const line = Math.min(link.line ?? 1, String(await this.#lab.file(link.name)).split('\n').length)
    await this.#witness.sees(`line ${line}`, `${testId('editor')} .line-numbers`, new RegExp(`^${line}$`))
  }

  /** The preview asks for its page in its own time, and gets it only if the lab's time passes. */
  async #loadPreview(): Promise<void> {
    const isLoaded = async (): Promise<boolean> => {
      await this.#lab.pass(20 * MS)
      return this.#page.locator(CONTENT.preview!).locator('iframe').isVisible()
    }
    await expect.poll(isLoaded, { ...SLOW, intervals: [100] }).toBe(true)
  }

  async #openPanel({ sight }: Move, link: Link): Promise<void> {
    const id = link.name as PanelId
    if (id === 'checks') await this.check()
    await (await this.#find(link)).click()
    const panel = this.#page.getByRole('tabpanel', { name: new RegExp(`^${PANEL_TITLES[id]}`) })
    await panel.waitFor()
    if (id === 'logs' && (await this.#button('Latest').isVisible()))
      await this.#witness.reports('the logs have left their end, although nobody has scrolled')
    const service = panel.getByRole('combobox', { name: 'Entries of' })
    if (sight?.service !== undefined) await service.selectOption(sight.service)
    const filter = panel.getByRole('searchbox').first()
    if (sight?.filter !== undefined) await filter.fill(sight.filter)
    for (const name of sight?.press ?? []) await panel.getByRole('button', { name }).first().click()
    if (id === 'preview') await this.#loadPreview()
    await this.#lab.drawn()
    const content = CONTENT[id]
    if (content === undefined) throw new Error(`sights.ts does not say what the panel ${id} shows`)
    if (sight === undefined || (sight.at !== undefined && sight.press === undefined))
      await this.#witness.sees(`the content of ${PANEL_TITLES[id]}`, content)
    if (sight !== undefined) await this.#witness.sees('what the text promises', sight.at ?? content, sight.shows)
    await this.#witness.looksAround()
    if (id !== 'checks' && !(await (await this.#find(link)).evaluate((a) => a.closest('details') !== null)))
      await this.#witness.mayPhotograph(sight === undefined ? 'panel' : 'promise')
    if (sight?.filter !== undefined) await filter.clear()
    if (sight?.service !== undefined) await service.selectOption('')
  }
}

/** Returns the command that stands for a move of the walk that is not a link. */
function commandFor({ verb, name }: Move, { requests, faults }: ShownLesson): WorldCommand {
  const named = <T extends { name: string }>(all: T[]): T => all.find((saved) => slug(saved.name) === name)!
  if (verb === 'clear') return { type: 'clear', id: name }
  if (verb === 'inject') return { type: 'arm', id: name, spec: named(faults).spec, scope: named(faults).scope }
  const { method, url, headers, body } = named(requests)
  return { type: 'http', request: { id: name, method, url, headers, body, ...(verb === 'probe' && PROBE) } }
}

const isCommand = ({ kind }: LabEvent): boolean => kind === 'command'

/** Returns the event that ended each request that was sent; undefined for those that still wait. */
function endsOfRequests(events: LabEvent[]): (LabEvent | undefined)[] {
  const ends = new Map<string | undefined, LabEvent>()
  for (const event of events)
    if (event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed')
      ends.set(event.request, event)
  return events.flatMap((event) =>
    event.kind === 'command' && event.command.type === 'http' ? [ends.get(event.command.request.id)] : [],
  )
}
