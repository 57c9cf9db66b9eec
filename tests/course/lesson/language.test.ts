import { afterEach, describe, expect, it } from 'vitest'
import { readCourse } from '../../../src/course/lesson/course.ts'
import { textOfCourse } from '../../../src/course/lesson/course-text.ts'
import { explainTerms, nameTerms } from '../../../src/course/lesson/glossary.ts'
import { inLanguage } from '../../../src/course/lesson/language.ts'
import { readLanguageTag } from '../../../src/course/lesson/language-tag.ts'
import { loadLessons } from '../../../src/course/lesson/load.ts'
import { findInTexts } from '../../../src/lib/search-text.ts'
import { countWords } from '../../../src/lib/word-patterns.ts'
import { course, lesson } from '../../cli/course.ts'
import { folder } from '../../cli/faultline.ts'
import { withBody } from './helpers.ts'

const ARABIC = { lang: 'ar', dir: 'rtl' } as const

const made: ReturnType<typeof folder>[] = []
afterEach(() => made.splice(0).forEach((one) => one.remove()))
const courseWith = (yaml: string, files = {}): string => {
  made.push(folder({ ...course(lesson()), 'lessons/course.yaml': yaml, ...files }))
  return made.at(-1)!.dir
}

describe('[D72] the language of a course', () => {
  it('is a tag, which also gives the direction', () =>
    expect(['pt-br', 'he', 'uz-Arab', 'German', 'xx', ''].map(readLanguageTag)).toEqual([
      { lang: 'pt-BR', dir: 'ltr' },
      { lang: 'he', dir: 'rtl' },
      { lang: 'uz-Arab', dir: 'rtl' },
      null,
      null,
      null,
    ]))

  it('is refused with its line if it is no tag', () =>
    expect(readCourse(courseWith('title: A\nlanguage: Russian\n')).problems).toMatchObject([
      { line: 2, help: expect.stringContaining('pt-BR') },
    ]))

  it('is that of its own lessons, parts and terms, and not that of built-in ones', async () => {
    const yaml = 'language: ar\nparts: [01-part, {part: faultline/resilience, lessons: [timeouts]}]\n'
    const dir = courseWith(yaml, { 'lessons/glossary.yaml': 'terms: [{term: timeout, means: مهلة}]' })
    const loaded = await loadLessons(dir)
    const { prose, glossary } = textOfCourse(readCourse(dir), loaded)
    const languages = loaded.map(({ lesson: { id, language, part } }) => [
      language,
      part.language,
      prose.get(id)![0]!.language,
    ])
    expect(languages).toEqual([
      [ARABIC, ARABIC, ARABIC],
      [undefined, undefined, undefined],
    ])
    expect(glossary.terms.slice(0, 2).map(({ language }) => language)).toEqual([ARABIC, undefined])
    expect(JSON.stringify(prose.get(loaded[1]!.lesson.id))).toContain(
      String.raw`class=\"explained\" lang=\"ar\" dir=\"rtl\"`,
    )
  })

  it('leaves no word of the interface in a text without its own language', () => {
    const body = [
      '```python\n١\n```',
      ...['tip', 'warning', 'hint', 'exercise\nwhen: checks pass\n'].map((box) => `::: ${box}\nنص\n:::`),
      '::: question\n- [x] نعم\n\n  لأن\n- [ ] لا\n\n  لأن\n:::',
    ]
    const { html } = inLanguage(withBody(body.join('\n\n')).lesson.prose, ARABIC)[0]!
    expect(html).toContain('<b lang="en" dir="ltr">Right.</b>')
    const unmarked = html.replace(/<(\w+) lang="en"[^>]*>[^<]*<\/\1>/g, '')
    expect(unmarked).not.toContain('aria-label')
    expect(unmarked.replace(/<[^>]*>/g, '')).not.toMatch(/[a-z]/i)
  })
})

describe('[D73] text in other scripts', () => {
  it.each([
    ['кэш', 'Кэширование и Кэш', 'и <Кэш>'],
    ['Über', 'Überall, über', ', <über>'],
    ['işlem', 'İşlem', '<İşlem>'],
    ['χρόνος', 'ΧΡΌΝΟΣ', '<ΧΡΌΝΟΣ>'],
    ['超时', '请求超时了', '求<超时>了'],
    ['API', '调用API时', '用<API>时'],
    ['서비스', '서비스는', '<서비스>는'],
  ])('explains the term %s in “%s”', (term, html, expected) => {
    const { prose } = explainTerms([{ id: 'a', title: '', html }], nameTerms([{ term, also: [], means: '' }]))
    expect(prose[0]!.html.replace(/<button [^>]*>(.*?)<\/button>/g, '<$1>')).toContain(expected)
  })

  it.each([
    ['超时', `${'很'.repeat(300)}请求超时了${'长'.repeat(300)}`],
    ['api', '调用API时'],
    ['طلب', 'أرسل الطلب'],
    ['istek', 'Bir İstek'],
    ['ОЧЕРЕД', 'В очереди'],
  ])('is found by a search for %s', (typed, text) => {
    const [hit] = findInTexts([{ lesson: 'a', sections: [{ id: 'b', title: '', text }] }], typed)
    expect(hit!.snippet.length).toBeLessThan(130)
    expect(hit!.snippet.toLocaleLowerCase(typed === 'istek' ? 'tr' : 'en')).toContain(typed.toLowerCase())
  })

  it('has words to count for an estimate', () =>
    expect(['Send it — now', 'Отправьте запрос', '请求超时了。调用API'].map(countWords)).toEqual([3, 2, 5]))
})
