import type { Stage } from '../../../src/authoring/text/stage.ts'
import type { WorldCommand } from '../../../src/contract/commands.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { Files } from '../../../src/contract/files.ts'
import { kubectlLine } from '../../../src/contract/kubectl.ts'
import type { Lab } from '../../../src/contract/lab.ts'
import type { TextLink } from '../../../src/contract/lesson-script.ts'
import type { Ns } from '../../../src/lib/time.ts'
import { openFile, replaceFile, showMap, SLOW } from '../page.ts'
import { expect, type Page } from '../test.ts'
import type { HeldLab } from './held-lab.ts'
import { findLink } from './links.ts'

const ON_THE_MAP = { crash: 'Crash', stop: 'Stop', restart: 'Restart' }

/** The page as the player's stage: each act is a click or a keystroke. */
export class Learner implements Stage {
  readonly #page: Page
  readonly #lab: HeldLab

  constructor(page: Page, lab: HeldLab) {
    this.#page = page
    this.#lab = lab
  }

  get events(): readonly LabEvent[] {
    return this.#lab.events
  }

  get now(): Ns {
    return this.#lab.now
  }

  pass(time: Ns): Promise<void> {
    return this.#lab.pass(time)
  }

  async start(files: Files): Promise<Lab> {
    await this.write(files)
    const run = this.#page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: /^Run( again)?$/ })
    return this.#lab.start(() => run.click())
  }

  async edit(files: Files): Promise<void> {
    await this.write(files)
    await this.#lab.takeEdits()
  }

  /** Pastes the files that differ into the editor. */
  async write(files: Files): Promise<void> {
    const own = await this.#lab.textFiles()
    for (const [path, text] of Object.entries(files)) {
      if (typeof text !== 'string' || own[path] === text) continue
      await (own[path] === undefined ? this.#addFile(path) : openFile(this.#page, path))
      await replaceFile(this.#page, text)
      await expect.poll(async () => (await this.#lab.textFiles())[path], `${path} is pasted`).toBe(text)
    }
  }

  async #addFile(path: string): Promise<void> {
    await this.#page.keyboard.press('Alt+n')
    await this.#page.getByRole('dialog').getByRole('textbox').fill(path)
    await this.#page.keyboard.press('Enter')
  }

  async send(commands: WorldCommand[], link?: TextLink): Promise<void> {
    if (commands.length === 0) return
    await this.#lab.drawn()
    const from = this.events.length
    if (link) await (await findLink(this.#page, link)).click()
    else for (const command of commands) await this.#byHand(command)
    const isSent = async (): Promise<boolean> => {
      await this.#lab.readEvents()
      return this.events.slice(from).some(({ kind }) => kind === 'command')
    }
    await expect.poll(isSent, { message: 'the lab gets a command', ...SLOW, intervals: [20, 50, 100] }).toBe(true)
  }

  async #byHand(command: WorldCommand): Promise<void> {
    if (command.type === 'kubectl') return this.#type(kubectlLine(command.args))
    if (command.type !== 'crash' && command.type !== 'stop' && command.type !== 'restart')
      return this.#lab.command(command)
    await showMap(this.#page)
    const name = new RegExp(`^Service ${command.process}\\s*:`)
    await this.#page.getByRole('region', { name: 'Service map' }).getByRole('button', { name }).click()
    await this.#page.getByRole('button', { name: ON_THE_MAP[command.type], exact: true }).click()
  }

  async #type(text: string): Promise<void> {
    await this.#lab.showTerminal()
    const stop = this.#page.getByRole('button', { name: /^Stop waiting/ })
    if (await stop.isVisible()) await stop.click()
    const line = this.#page.locator('#terminal-line:not([readonly])')
    await line.fill(text)
    await line.press('Enter')
  }
}
