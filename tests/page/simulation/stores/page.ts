/**
 * The entry of the page's bundle. It starts the real composition root, and then does what the React pages do: it opens
 * the stores of a place, offers its buttons, and reads its screen.
 */
import { getFileText } from '../../../../src/contract/files.ts'
import { composeApp } from '../../../../src/page/shell/composition-root.ts'
import { openSchool } from '../../../../src/page/school/adapters/open.ts'
import type { Authoring } from '../../../../src/page/authoring/stores/authoring.ts'
import { canEdit } from '../../../../src/page/lab/stores/workspace.ts'
import { hasPassed } from '../../../../src/page/lab/stores/checks.ts'
import { isLive } from '../../../../src/page/lab/stores/run/state.ts'
import type { Session } from '../../../../src/page/shared/stores/school/client.ts'
import type { LatestSitting } from '../../../../src/page/sittings/stores/open.ts'
import { dueReviewOf } from '../../../../src/page/practice/daily/stores/due.ts'
import { unfinishedOf } from '../../../../src/page/course/stores/unfinished.ts'
import type { Button, Person, Place, Screen } from '../browser.ts'
import { listAccountButtons, listDeskButtons, type Buttons, type Question } from './buttons.ts'
import { killSandbox } from './lab.ts'
import { site } from './stand-ins.ts'
import type { ProjectStores } from '../../../../src/page/playground/stores/types.ts'
import type { SittingStores } from '../../../../src/page/sittings/stores/state.ts'
import type { ComposedStores } from '../../../../src/page/shell/OtherPages.tsx'

/** The questions in the lessons' text. */
const isAsked = async (): Promise<boolean> => true

interface View {
  place: Place
  stores?: ProjectStores & SittingStores
  /** Set while a sitting's conditions are shown. */
  latest?: LatestSitting
  question?: Question | undefined
}

export class Page {
  readonly #app: ComposedStores
  /** Null while a place is being opened. */
  #view: View | null = null
  #visits = 0

  constructor(app: ComposedStores) {
    this.#app = app
    void app.progress.getState().load()
    addEventListener('focus', () => void app.progress.getState().refresh())
    const flush = () => this.#view?.stores?.autosave.flushNow()
    addEventListener('pagehide', flush)
    document.addEventListener('visibilitychange', () => document.hidden && flush())
  }

  async show(place: Place): Promise<void> {
    const visit = ++this.#visits
    void this.#view?.stores?.dispose()
    this.#view = null
    // The page would say why, and offer to try again.
    const opened = await this.#open(place).catch(() => null)
    if (visit !== this.#visits) return opened?.stores?.dispose()
    this.#view = opened && { place, ...opened }
    void opened?.stores?.run.getState().warm()
  }

  /** Reads anew what the first page would list. */
  refresh = (): Promise<void> =>
    unfinishedOf(this.#app)
      .getState()
      .refresh(() => dueReviewOf(this.#app).getState().refresh(isAsked))

  killSandbox = killSandbox

  look(): Screen {
    const { place = null, stores, question } = this.#view ?? {}
    const { progress, school, lacksRoom } = this.#app
    const { files, hold = 'editing', save } = stores?.workspace.getState() ?? {}
    const phase = stores?.sitting?.getState().phase
    const isUnsaved = save?.kind === 'memory' || progress.getState().problem !== '' || lacksRoom?.getState()
    return {
      place,
      person: (school?.store.getState().account?.name ?? 'guest') as Person,
      text: files ? Object.values(files).join('\n') : null,
      lock: hold === 'viewing' ? 'reading' : hold,
      save: isUnsaved ? 'unsaved' : (save?.kind ?? 'saved'),
      buttons: Object.keys(this.#buttons()) as Button[],
      isLabUp: stores !== undefined && !phase && isLive(stores.run.getState()) && stores.run.getState().began !== null,
      question: stores?.ui.getState().solutionQuestion ? 'solution' : (question?.about ?? null),
      hasPassed: stores !== undefined && hasPassed(stores.checks.getState()),
      clock:
        phase === 'running' || phase === 'paused' ? phase : phase === 'over' || phase === 'hands-off' ? 'over' : null,
      unfinished: place === null ? null : this.#listUnfinished(),
      isBroken: false,
      hasFocus: true,
    }
  }

  type(words: string): void {
    const { files, active, edit, hold } = this.#view!.stores!.workspace.getState()
    if (canEdit(hold)) edit(active, `${getFileText(files, active)}# ${words}\n`)
  }

  press(button: Button): void {
    void this.#buttons()[button]?.()
  }

  send(words: string, token: string): void {
    const headers: [string, string][] = [['Authorization', `Bearer ${token}`]]
    const request = { method: 'POST', url: 'http://orders:8001/orders', headers, body: `{"item": "${words}"}` }
    this.#view!.stores!.run.getState().request(request)
  }

  /** If the page can make no link, it says why. */
  share = (): Promise<string> =>
    this.#view!.stores!.share().then(
      async (path) => JSON.stringify(await this.#app.readLink(path.replace('/run/', ''))),
      () => '',
    )

  signIn(session: Session): void {
    void this.show('account')
    this.#app.school!.keep(session)
    this.#app.school!.restartAt('/')
  }

  async #open(place: Place): Promise<Omit<View, 'place'>> {
    const app = this.#app
    if (place === 'home' || place === 'review' || place === 'account') return {}
    if (place === 'project') return { stores: await app.openProject(await this.#findOrCreate(undefined)) }
    if (place === 'draft') {
      const authoring = (await app.authoring!()) as unknown as Authoring
      const { openDraft } = await import('../../../../src/page/authoring/stores/open-draft.ts')
      const stores = await openDraft(await this.#findOrCreate('lesson'), authoring, () => {})
      stores.proof.getState().setPaused!(true)
      return { stores }
    }
    const lesson = await app.loadLesson(site.ids[place])
    const latest = await app.latestSitting(lesson, false)
    if (latest === null) return { stores: await app.openLesson(lesson) }
    return latest.status() === 'none' ? { latest } : { stores: await latest.open() }
  }

  /** The person goes back to their oldest one. */
  async #findOrCreate(kind: 'lesson' | undefined): Promise<string> {
    const projects = await this.#app.projects()
    const [first] = (await projects.list()).filter((card) => card.kind === kind).sort((a, b) => a.created - b.created)
    return first?.id ?? projects.create({ name: 'Mine', kind, files: kind ? site.draft : site.lessons[0]!.start })
  }

  #listUnfinished(): Place[] {
    const { lessons, sittings } = unfinishedOf(this.#app).getState()
    const { review } = dueReviewOf(this.#app).getState()
    const ids = [...lessons, ...sittings.map(({ lessonId }) => lessonId)]
    const desks = Object.entries(site.ids).flatMap(([place, id]) => (ids.includes(id) ? [place as Place] : []))
    return typeof review === 'object' && review?.today.length ? [...desks, 'review'] : desks
  }

  #buttons(): Buttons {
    const [app, view] = [this.#app, this.#view]
    if (view === null) return {}
    const { place, stores, latest, question } = view
    const ask = (asked: Question | undefined): void => void (view.question = asked)
    if (question) return { confirm: () => (ask(undefined), question.confirm()), cancel: () => ask(undefined) }
    if (stores) return listDeskButtons(app, stores, ask)
    if (latest) return { begin: () => (latest.status() === 'none' && latest.begin(1), this.show(place)) }
    const { review } = dueReviewOf(app).getState()
    const item = place === 'review' && typeof review === 'object' && review?.today[0]
    if (item) return { answer: async () => (await app.dailyReview!()).record(item, 'again') }
    return place === 'account' ? listAccountButtons(app, ask) : {}
  }
}

export const start = async (isSchool: boolean): Promise<Page> =>
  new Page(await composeApp(undefined, isSchool ? await openSchool() : undefined))
