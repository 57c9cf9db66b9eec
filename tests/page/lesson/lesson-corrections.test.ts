import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listLessonCorrections } from '../../../src/page/lesson/stores/lesson-corrections.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { mergeText } from '../../../src/page/shared/stores/merge-text.ts'
import { fakeBrowser, lesson, settle, type FakeBrowser } from '../fakes.ts'

const open = async (browser: FakeBrowser, edition = lesson) => {
  const tab = browser.tab()
  const stores = await createStores({ cards: [], loadLesson: async () => edition }, tab.ports).openLesson(edition)
  return { ...stores, state: () => stores.workspace.getState() }
}
const MAIN = 'orders/main.py'
const corrected = (files: Record<string, string>) => ({ ...lesson, start: { ...lesson.start, ...files } })
const kindsOf = (state: Parameters<typeof listLessonCorrections>[0]) =>
  Object.fromEntries(listLessonCorrections(state).map(({ path, kind }) => [path, kind]))

describe('[U10] a corrected lesson', () => {
  it('keeps the work, says what changed since it began, and says it until that was seen', async () => {
    const browser = fakeBrowser()
    const first = await open(browser)
    const text = String(lesson.start[MAIN])
    first.state().edit(MAIN, `${text}# mine\n`)
    await first.dispose()
    const edition = corrected({ [MAIN]: `"""Corrected."""\n${text}`, 'payments/main.py': 'corrected = 1\n' })

    const second = await open(browser, edition)
    expect(second.state().files[MAIN]).toBe(`${text}# mine\n`)
    expect(second.state().files['payments/main.py']).toBe('corrected = 1\n')
    expect(kindsOf(second.state())).toEqual({ [MAIN]: 'merges', 'payments/main.py': 'there' })
    await second.dispose()

    const third = await open(browser, edition)
    const [main] = listLessonCorrections(third.state())
    third.state().correct(MAIN, main!.merged)
    expect(third.state().files[MAIN]).toBe(`"""Corrected."""\n${text}# mine\n`)
    expect(kindsOf(third.state())).toEqual({ [MAIN]: 'there', 'payments/main.py': 'there' })
    third.state().bringBack(third.state().lost[0]!)
    expect(third.state().files[MAIN]).toBe(`${text}# mine\n`)
    third.state().knowStart()
    await third.dispose()
    expect(listLessonCorrections((await open(browser, edition)).state())).toEqual([])
  })

  it('has nothing to tell of a draft of before, which opens whole', async () => {
    const browser = fakeBrowser()
    browser.drafts.stored.set(lesson.id, {
      lessonId: lesson.id,
      version: 3,
      edits: { [MAIN]: 'mine' },
      open: [MAIN],
      active: MAIN,
    })
    const { state } = await open(browser, corrected({ 'payments/main.py': 'corrected = 1\n' }))
    expect(state().files[MAIN]).toBe('mine')
    expect(listLessonCorrections(state())).toEqual([])
  })

  it('does not forget what it began with when a tab ends before anything is stored', async () => {
    const browser = fakeBrowser()
    const first = await open(browser)
    first.state().edit(MAIN, 'stored')
    await first.dispose()
    const tab = browser.tab()
    const stores = await createStores({ cards: [], loadLesson: async () => lesson }, tab.ports).openLesson(lesson)
    stores.workspace.getState().edit(MAIN, 'journalled')
    tab.end()
    const next = await open(browser, corrected({ 'payments/main.py': 'corrected = 1\n' }))
    await settle()
    expect(next.state().files[MAIN]).toBe('journalled')
    expect(kindsOf(next.state())).toEqual({ 'payments/main.py': 'there' })
  })
})

describe('[U10] texts merge', () => {
  it.each([
    ['a\nb\nc\nd', 'A\nb\nc\nd', 'a\nb\nc\nD', 'A\nb\nc\nD'],
    ['a\nb\nc', 'a\nb\nc\nmine', 'new\na\nb\nc', 'new\na\nb\nc\nmine'],
    ['a\r\nb\r\nc', 'a\r\nb\r\nC', 'A\nb\nc', 'A\r\nb\r\nC'],
    ['a\nb', 'a\nX\nb', 'a\nX\nb', 'a\nX\nb'],
  ])('%j, %j and %j', (base, mine, theirs, merged) => expect(mergeText(base, mine, theirs)).toBe(merged))

  it('but not where both have changed the same or neighbouring lines', () => {
    expect(mergeText('a\nb\nc', 'a\nX\nc', 'a\nY\nc')).toBeNull()
    expect(mergeText('a\nb\nc', 'a\nX\nc', 'a\nb\nY')).toBeNull()
  })

  it('only as a whole if they have more than 5,000 lines', () => {
    const lines = (count: number) => Array.from({ length: count }, (_, i) => `line ${i}`).join('\n')
    const [most, more] = [lines(4999), lines(5000)]
    expect(mergeText(most, `mine\n${most}`, `${most}\ntheirs`)).toBe(`mine\n${most}\ntheirs`)
    expect(mergeText(more, `mine\n${more}`, `${more}\ntheirs`)).toBeNull()
    const crlf = (text: string) => text.replaceAll('\n', '\r\n')
    expect(mergeText(more, crlf(more), `${more}\ntheirs`)).toBe(crlf(`${more}\ntheirs`))
  })

  it('into the one text where only one side has changed', async () => {
    const text = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 12 }).map((lines) => lines.join('\n'))
    await fc.assert(
      fc.property(text, text, (base, other) => {
        expect(mergeText(base, other, base)).toBe(other)
        expect(mergeText(base, base, other)).toBe(other)
        expect(mergeText(base, other, other)).toBe(other)
      }),
    )
  })
})
