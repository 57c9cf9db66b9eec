import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Lesson, LessonCard } from '../../../../contract/lesson.ts'
import type { ShownLesson } from '../../../../contract/school-lessons.ts'
import type { Account, ErrorResponseBody, SignInResponse } from '../../../../contract/school.ts'

/** A request that failed, in words for the user. `status` is 0 if the school could not be reached. */
export class SchoolError extends Error {
  readonly status: number
  /** [SC180] The learner has been moved from that class. The tab has followed them, if it could. */
  readonly isMoved: boolean
  constructor(message: string, status: number, isMoved = false) {
    super(message)
    this.status = status
    this.isMoved = isMoved
  }
}

interface SchoolState {
  /** As the school last described it, so that it is known offline. Null if nobody has signed in. */
  account: Account | null
  /** The school no longer accepts the session. The account's work stays in this browser. */
  isExpired: boolean
  /** The class that a launch or the user has chosen. It may be another account's, so read it with `getCurrentClass`. */
  chosenClass: string | null
  /** [SC180] Says that the learner has been moved to another class since this tab was opened; '' if not. */
  moveNotice: string
}

/** [SC18, SC125] The class in which this tab works. Among several, it never guesses: until one is chosen, there is none. */
export function getCurrentClass({
  account,
  chosenClass,
}: Omit<SchoolState, 'moveNotice'>): Account['classes'][number] | undefined {
  const all = account?.classes.filter(({ isArchived }) => !isArchived) ?? []
  const attended = all.filter(({ role }) => role === 'learner')
  return all.find(({ id }) => id === chosenClass) ?? [attended, all].find((some) => some.length === 1)?.[0]
}

/** `isShared`: others use this computer too, so only the open tabs keep the session. */
export type Session = Pick<SignInResponse, 'token' | 'account'> & { isShared?: boolean }

export interface SchoolPorts {
  fetch(path: string, init: RequestInit): Promise<Response>
  /** Where the browser keeps the session. */
  session: { read(): Session | null; write(session: Session | null): void }
  /** Where the tab keeps its class. Without it, a choice lasts as long as the page. */
  tabClass?: { read(): string | null; write(id: string): void }
  /** Loads the page again at this address, because each account has its own storage. */
  restartAt(path: string): void
}

/** [SC103] The course as one class has it. A method returns undefined where the site's own lesson applies. */
export interface ClassCourse {
  cards: readonly LessonCard[]
  /** Certificates follow these. */
  ofSite: readonly LessonCard[]
  /** Whether the class has its own edition of a lesson. */
  isOwn(id: string): boolean
  lessonOf(id: string): Promise<ShownLesson> | undefined
  earlierEditionsOf(lesson: Lesson): Promise<Lesson[]> | undefined
  /** The lesson of the site whose outside world a lesson has. */
  worldOf(id: string): string
  /**
   * Asks whether a restart at this address would give the page other lessons, or another edition of `lesson`.
   * `isKept`: it would do so even without the school.
   */
  changes(address: string, lesson?: string): Promise<{ isChanged: boolean; isKept: boolean }>
}

/** The page's connection to the school that serves it. */
export interface SchoolClient {
  course?: ClassCourse
  store: StoreApi<SchoolState>
  /** The user has said that this is a shared computer. */
  isShared: boolean
  /** Somebody has signed in to this shared computer, but no tab has passed their session to this one. */
  isLeftOut?: boolean
  /** Sends JSON, and resolves to the response. Rejects with a SchoolError. */
  send(method: string, path: string, body?: unknown): Promise<Response>
  /** The same, but resolves to the response's JSON. */
  request<T = void>(method: string, path: string, body?: unknown): Promise<T>
  /** Asks the school for the account's present name and classes. */
  refresh(): Promise<void>
  /** Makes this the present class of this tab, and of tabs that are opened later. It outlives `restartAt`. */
  chooseClass(id: string): void
  /** The session of this page, to pass on to a tab that it opens. */
  ownSession(): Session | null
  /** Stores a new session. It takes effect with `restartAt`. */
  keep(session: Session): void
  restartAt(path: string): void
  /** `then`: the address to go to afterwards. */
  signOut(then?: string): Promise<void>
}

export function createSchoolClient({ fetch, session, tabClass, restartAt }: SchoolPorts): SchoolClient {
  // Another tab may sign in as somebody else. This tab's work must not reach their account.
  const own = session.read()
  const store = createStore<SchoolState>(() => ({
    account: own?.account ?? null,
    isExpired: false,
    chosenClass: tabClass?.read() ?? null,
    moveNotice: '',
  }))
  const isCurrent = (): boolean => own !== null && session.read()?.token === own.token

  async function send(method: string, path: string, body?: unknown): Promise<Response> {
    const headers = {
      ...(own && { authorization: `Bearer ${own.token}` }),
      ...(body !== undefined && { 'content-type': 'application/json' }),
    }
    const init = { method, headers, body: body === undefined ? null : JSON.stringify(body), cache: 'no-store' } as const
    const response = await fetch(path, init).catch(() => {
      throw new SchoolError('The school cannot be reached. Check your connection.', 0)
    })
    if (response.ok) return response
    if (response.status === 401 && own !== null) store.setState({ isExpired: true })
    const refused = (await response.json().catch(() => null)) as ErrorResponseBody | null
    const { message = `The school responded with ${response.status}.`, movedTo } = refused ?? {}
    if (movedTo !== undefined) await followMove(movedTo, message)
    throw new SchoolError(message, response.status, movedTo !== undefined)
  }

  /** [SC180] A tab that works for another class stays there. */
  async function followMove(to: string, moveNotice: string): Promise<void> {
    const before = getCurrentClass(store.getState())?.id
    await refresh()
    if (before === undefined || store.getState().account!.classes.some(({ id }) => id === before)) return
    chooseClass(to)
    store.setState({ moveNotice })
  }

  async function refresh(): Promise<void> {
    if (own === null) return
    const account = await request<Account>('GET', '/api/account')
    store.setState({ account })
    if (isCurrent()) session.write({ ...own, account })
  }

  function chooseClass(id: string): void {
    tabClass?.write(id)
    store.setState({ chosenClass: id })
  }

  async function request<T>(method: string, path: string, body?: unknown): Promise<T> {
    const response = await send(method, path, body)
    return (response.status === 204 ? undefined : await response.json()) as T
  }

  return {
    store,
    isShared: own?.isShared === true,
    send,
    request,
    restartAt,
    refresh,
    ownSession: () => own && { ...own, account: store.getState().account! },
    chooseClass,
    keep: ({ token, account, isShared }) => session.write({ token, account, ...(isShared && { isShared }) }),
    async signOut(then = '/school') {
      // On a shared computer, signing out has to work offline too.
      await send('DELETE', '/api/sessions/current').catch(() => {})
      if (isCurrent()) session.write(null)
      restartAt(then)
    },
  }
}
