import type { PageStores } from '../../../src/page/shell/stores/stores.ts'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'
import type { Button, Person, Place, Screen } from '../../page/simulation/browser.ts'

/** Reads a page from within, which takes one message instead of dozens. */
interface Eyes {
  /** Returns null until the page has started. */
  read(): Screen | null
  /** Returns the control if a person can press it now. */
  find(button: Button): HTMLElement | undefined
  findLink(address: string): HTMLElement | undefined
  /** Returns the words with which the page says that it is still at work; '' if it is not. */
  findBusy(): string
}

declare global {
  var eyes: Eyes
}

/** Runs in the page, before its scripts. `addresses`: a pattern for each place. */
export function installEyes(addresses: Record<Place, string>): void {
  if (window !== top || location.protocol !== 'http:') return
  const NAMES: Record<Exclude<Button, 'answer'>, RegExp> = {
    check: /^Check$/,
    solve: /^Check$/,
    help: /^Show the (hint|directions|function|line|change)$/,
    confirm: /^(Show the solution|Hand in|Erase it anyway)$/,
    cancel: /^(Not yet|Close|Cancel)$/,
    'edit here': /^Edit here$/,
    'keep mine': /^Keep these$/,
    'keep theirs': /^Use the other tab’s$/,
    begin: /^Begin$/,
    pause: /^Pause$/,
    resume: /^Resume$/,
    'hand in': /^Hand in…$/,
    run: /^Run( again)?$/,
    rewind: /^Previous event$/,
    'sign out': /^Sign out$/,
    'sign out and erase': /^Sign out$/,
  }
  const QUESTIONS = { 'Show the solution': 'solution', 'Hand in': 'hand in', 'Erase it anyway': 'erase' } as const
  /** The address at which a place was last seen. */
  let seenAt = ''
  addEventListener('hashchange', () => (seenAt = ''))
  let wasUsed = false
  /** A script has not arrived, because the network was down or the site was updated. */
  let lacksCode = false
  addEventListener('vite:preloadError', () => (lacksCode = true))
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (wasUsed = true), true)

  const all = (selector: string, within: ParentNode = document): HTMLElement[] =>
    [...within.querySelectorAll<HTMLElement>(selector)].filter((one) => one.checkVisibility())
  const textOf = (selector: string): string =>
    [...document.querySelectorAll(selector)].map((one) => one.textContent).join('\n')
  const nameOf = (control: Element): string => control.ariaLabel ?? control.textContent.trim()
  const dialog = (): HTMLElement | undefined => all('[data-modal]').at(-1)
  const controls = (name: RegExp, selector = 'button:enabled:not([aria-disabled])'): HTMLElement[] =>
    [...(dialog() ?? document).querySelectorAll<HTMLElement>(selector)].filter(
      (one) => name.test(nameOf(one)) && one.checkVisibility({ visibilityProperty: true }),
    )
  const placeOf = (address: string): Place | undefined =>
    (Object.keys(addresses) as Place[]).find((place) => new RegExp(`^#?${addresses[place]}$`).test(address))
  const isLesson = (): boolean => location.hash.startsWith('#/lesson/')
  const isSitting = (): boolean => location.hash.startsWith('#/sitting/')

  /** The editor draws only some lines, and most pages do not name the learner. React's tree has both. */
  function storesAbove<Stores>(element: Element | null, member: keyof Stores & string): Stores | undefined {
    interface Fiber {
      return: Fiber | null
      memoizedProps: { stores?: Record<string, unknown> } | null
    }
    let fiber = Object.entries(element ?? {}).find(([key]) => key.startsWith('__reactFiber'))?.[1] as Fiber | null
    while (fiber && fiber.memoizedProps?.stores?.[member] === undefined) fiber = fiber.return
    return fiber?.memoizedProps!.stores as Stores | undefined
  }
  const app = () => storesAbove<PageStores>(document.querySelector('#root > *'), 'cards')

  function readText(): string | null {
    // A sitting opens with its editor folded away.
    const [editor] = [...all('[data-testid=editor]:has(.view-line)'), ...controls(/^Write$/, '[aria-pressed=false]')]
    const files = editor && !dialog() && storesAbove<LessonStores>(editor, 'workspace')?.workspace.getState().files
    return files ? Object.values(files).join('\n') : null
  }

  function readPlace(): Place | null {
    const place = placeOf(location.hash || '/')
    const isPage = place === 'home' || place === 'review' || place === 'account'
    const marks = isPage ? 'nav[aria-label=Course]' : '[data-under-code], [role=timer]'
    const isOpen = isPage ? all(marks).length > 0 : document.querySelector(marks) !== null
    return place && (isOpen || controls(NAMES.begin).length > 0) ? place : null
  }

  function readLock(): Screen['lock'] {
    const status = textOf('[data-under-code]')
    return status.includes('Read-only') ? 'reading' : status.includes('until you choose') ? 'conflict' : 'editing'
  }

  function readSave(): Screen['save'] {
    const status = textOf('[data-under-code]')
    const wouldAsk = !dispatchEvent(new Event('beforeunload', { cancelable: true }))
    const isWarned = wouldAsk || textOf('[aria-label=Storage], [role=alert]').includes('is not stored')
    return isWarned || /Kept in this tab|Not saved/.test(status)
      ? 'unsaved'
      : /Saving…/.test(status)
        ? 'saving'
        : 'saved'
  }

  function readClock(): Screen['clock'] {
    if (controls(NAMES.resume).length > 0) return 'paused'
    const words = textOf('[role=timer] + small')
    return words === 'time left' ? 'running' : /unattended|your result/.test(words) ? 'over' : null
  }

  function readUnfinished(): Place[] | null {
    // A page whose code is gone cannot make the list, and has to ask for a reload instead.
    if (lacksCode && /reload the page/i.test(textOf('#root'))) return null
    const links = document.querySelectorAll<HTMLAnchorElement>(
      ['unfinished', 'resume', 'reviews'].map((id) => `[aria-labelledby=${id}] a`).join(),
    )
    return [...links].flatMap(({ hash }) => placeOf(hash) ?? [])
  }

  /** A page that cannot be fetched may say so, but not in place of one that was open. */
  function isBroken(): boolean {
    const title = textOf('h1')
    const isEmpty = document.querySelector('#root')?.childElementCount === 0
    const isReplaced = seenAt === location.href && (isEmpty || /did not load|was updated/.test(title))
    return isReplaced || title.includes('has crashed')
  }

  /** A page that has just loaded begins at its top. */
  const hasFocus = (): boolean =>
    !wasUsed || (document.activeElement !== document.body && document.activeElement!.checkVisibility())

  const isLabStarting = (): boolean =>
    controls(/^Starting…$/, 'button').length > 0 || /starting|replaying/.test(textOf('[role=timer] + small'))
  const isLabUp = (): boolean => placeOf(location.hash) === 'project' && controls(/^Stop the lab$/).length > 0

  function findWrongAnswer(): HTMLElement | undefined {
    const [question] = dialog() ? [] : all('.callout-question:not(:has(.choice[open]))')
    return question && all('.choice:not([data-right]) > summary', question)[0]
  }

  const OFFERED: Partial<Record<Button, () => boolean>> = {
    check: isLesson,
    solve: () => isLesson() && readLock() === 'editing' && readText() !== null,
    confirm: () => dialog() !== undefined,
    cancel: () => dialog() !== undefined,
    pause: isSitting,
    'hand in': isSitting,
    rewind: () => isLabUp() && all('[aria-label="Sent requests"]').length > 0 && all('[data-past]').length === 0,
  }
  function find(button: Button): HTMLElement | undefined {
    if (button === 'answer') return findWrongAnswer()
    if (OFFERED[button]?.() === false) return undefined
    // A project and a sitting start their labs by themselves, so the person only has to wait for them.
    if (button === 'run' && !hooks.hasSandbox && !dialog() && isLabStarting()) return all('h1')[0]
    return controls(NAMES[button])[0]
  }

  function findBusy(): string {
    if (app() === undefined) return textOf('#root').includes('did not load') ? '' : 'starting'
    if (document.querySelector('h1') === null) return 'loading the page'
    const [mark] = all('[aria-busy=true], [role=status][aria-label^=Loading]')
    if (mark) return `loading: ${nameOf(mark)}`
    if (all('[data-testid=editor]:not(:has(.view-line))').length > 0) return 'loading the editor'
    if (hooks.hasSandbox && isLabStarting()) return `starting the lab: ${textOf('[role=timer] + small')}`
    if (controls(/^Checking…$/, 'button').length > 0) return 'checking'
    const said = textOf('[data-under-code], [data-testid=check-help], [aria-labelledby=reviews]')
    return /Saving…|Looking for [^…]*…/.exec(said)?.[0] ?? ''
  }

  function read(): Screen | null {
    if (app() === undefined) return null
    const place = readPlace()
    // While the next page loads, React hides the last one.
    if (place !== null && all('h1').length > 0) seenAt = location.href
    const confirm = find('confirm')
    return {
      place,
      person: (app()?.school?.store.getState().account?.name ?? 'guest') as Person,
      text: place && readText(),
      lock: readLock(),
      save: readSave(),
      buttons: place ? ([...Object.keys(NAMES), 'answer'] as Button[]).filter(find) : [],
      isLabUp: isLabUp(),
      question: confirm ? QUESTIONS[nameOf(confirm) as keyof typeof QUESTIONS] : null,
      hasPassed: place !== null && textOf('h2#passed') === 'You can now',
      clock: place && readClock(),
      unfinished: place === 'home' ? readUnfinished() : null,
      isBroken: isBroken(),
      hasFocus: hasFocus(),
    }
  }

  const findLink = (address: string) => (dialog() ? undefined : all(`a[href$="#${address}"]`)[0])
  window.eyes = { read, find, findLink, findBusy }
}
