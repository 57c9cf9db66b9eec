import type { LabAct } from '../../../src/authoring/text/performer.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { TextLink } from '../../../src/contract/lesson-script.ts'
import { PANEL_TITLES, type PanelId } from '../../../src/contract/panels.ts'
import { listDefinitions } from '../../../src/lib/python-definitions.ts'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { trackLine } from '../../../src/page/lab/stores/track-lines.ts'
import { chooseLayout, SLOW } from '../page.ts'
import { expect, type Page } from '../test.ts'
import type { HeldLab } from './held-lab.ts'
import { findLink, locateLink } from './links.ts'
import { CONTENT, testId, type Sight } from './sights.ts'
import type { Witness } from './witness.ts'

/** Opens the links that only show something, and tells the witness what each click should bring into view. */
export class Onlooker {
  readonly #page: Page
  readonly #lab: HeldLab
  readonly #witness: Witness

  constructor(page: Page, lab: HeldLab, witness: Witness) {
    this.#page = page
    this.#lab = lab
    this.#witness = witness
  }

  /** `isClicked`: the act was a click on a link, which shows its result. */
  async seesResult(act: LabAct, events: readonly LabEvent[], isClicked: boolean, sight?: Sight): Promise<void> {
    if (act.do === 'run') return
    await this.#lab.drawn()
    if (act.do === 'send' && isClicked) await this.#seesResponse(events, sight)
    if (act.do === 'kubectl' && events.some((event) => event.kind === 'kubectl' && event.code !== undefined)) {
      if (sight?.watching) await chooseLayout(this.#page, 'Watch')
      await this.#witness.sees('the output', sight?.at ?? CONTENT.terminal!, sight?.shows)
      await this.#witness.mayPhotograph(sight === undefined ? 'request' : 'promise')
    }
    await this.#witness.looksAround()
  }

  async #seesResponse(events: readonly LabEvent[], sight?: Sight): Promise<void> {
    const ends = endsOfRequests(events)
    if (ends.includes(undefined)) return this.#witness.sees('the request', '[aria-label="Response"]')
    const responses = ends.flatMap((end) => (end?.kind === 'http.response' ? [end] : []))
    const isAnswered = responses.length === ends.length
    const statuses = new RegExp([...new Set(responses.map(({ status }) => status))].join('|'))
    await this.#witness.sees('the status', CONTENT.requests!, isAnswered ? statuses : undefined)
    if (isAnswered && responses.every(({ body }) => body.size > 0))
      await this.#witness.sees('the body', testId('response-body'), sight?.shows)
    const isGood = isAnswered && responses.every(({ status }) => status < 400)
    await this.#witness.mayPhotograph(isGood ? 'request' : 'failing request')
  }

  async checks(): Promise<void> {
    await this.#page.getByRole('button', { name: 'Check', exact: true }).click()
    const outcome = this.#page.getByRole('status').filter({ hasText: /All passed|\d+ failed|could not run/ })
    await expect(outcome.first()).toBeVisible({ timeout: 4 * SLOW.timeout })
    await this.#witness.sees('the result of the checks', CONTENT.checks!)
    for (const failure of await this.#lab.failedChecks()) await this.#witness.reports(failure)
  }

  /** Not a file that the learner has yet to write, nor a panel that a hint or an answer names. */
  async canOpenNow(link: TextLink): Promise<boolean> {
    if (link.kind === 'panel')
      return locateLink(this.#page, link).evaluate((one) => one.closest('details.hint, .choice') === null)
    const text = (await this.#lab.textFiles())[link.target]
    return text !== undefined && (link.name === undefined || listDefinitions(text).has(link.name))
  }

  async opens(link: TextLink, sight?: Sight): Promise<void> {
    if (sight?.after !== undefined) await this.#lab.pass(sight.after * SECOND)
    await (await findLink(this.#page, link)).click()
    await (link.kind === 'file' ? this.#seesFile(link) : this.#seesPanel(link, sight))
    await this.#witness.looksAround()
  }

  async #seesFile({ target, name, line: given }: TextLink): Promise<void> {
    const tab = `[aria-label="Open files"] [aria-pressed="true"][title="${target}"]`
    await this.#witness.sees('the tab of the file', tab)
    const text = (await this.#lab.textFiles())[target]
    if (text === undefined) return
    const before = (await this.#lab.starterFile(target)) ?? text
    const line = name ? listDefinitions(text).get(name) : given ? trackLine(before, text, given) : 1
    if (line) await this.#witness.sees(`line ${line}`, `${testId('editor')} .line-numbers`, new RegExp(`^${line}$`))
  }

  /** The preview asks for its page in its own time, and gets it only if the lab's time passes. */
  async #loadPreview(): Promise<void> {
    const isLoaded = async (): Promise<boolean> => {
      await this.#lab.pass(20 * MS)
      return this.#page.locator(CONTENT.preview!).locator('iframe').isVisible()
    }
    await expect.poll(isLoaded, { ...SLOW, intervals: [100] }).toBe(true)
  }

  async #seesPanel(link: TextLink, sight?: Sight): Promise<void> {
    const id = link.target as PanelId
    const panel = this.#page.getByRole('tabpanel', { name: new RegExp(`^${PANEL_TITLES[id]}`) })
    await panel.waitFor()
    if (id === 'logs' && (await this.#page.getByRole('button', { name: 'Latest', exact: true }).isVisible()))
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
    if (id !== 'checks' && !(await locateLink(this.#page, link).evaluate((a) => a.closest('details') !== null)))
      await this.#witness.mayPhotograph(sight === undefined ? 'panel' : 'promise')
    if (sight?.filter !== undefined) await filter.clear()
    if (sight?.service !== undefined) await service.selectOption('')
  }
}

/** Returns the event that ended each request that was sent; undefined for those that still wait. */
function endsOfRequests(events: readonly LabEvent[]): (LabEvent | undefined)[] {
  const ends = new Map<string | undefined, LabEvent>()
  for (const event of events)
    if (event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed')
      ends.set(event.request, event)
  return events.flatMap((event) =>
    event.kind === 'command' && event.command.type === 'http' ? [ends.get(event.command.request.id)] : [],
  )
}
