import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { asciiSlug, createIdMaker, slug } from '../../../src/course/lesson/slug.ts'
import { listDoneSteps } from '../../../src/page/course/stores/passed-steps.ts'
import { FRONT, lessonFiles, only, parse } from './helpers.ts'

const withRequests = (names: string[], body: string, files = {}) => {
  const requests = names.map((name, i) => `  - {name: "${name}", url: "http://orders:8001/${i}"}\n`)
  return parse(lessonFiles(files, { front: FRONT.replace('requests:\n', `$&${requests.join('')}`), body }))
}
const linked = ({ lesson }: ReturnType<typeof parse>) =>
  [...lesson.prose[0]!.html.matchAll(/data-request="(.*?)"/g)].map(([, name]) => name)
const exercise = (title: string, when = 'checks pass') => `::: exercise ${title}\nwhen: ${when}\n\nDo it.\n:::\n\n`

describe('[D70] names in any script', () => {
  it.each([
    ['Узнать цену', 'узнать-цену'],
    ['⚠️ Don’t: 重试 2', 'dont-重试-2'],
    ['कीमत पूछें', 'कीमत-पूछें'],
    ['Мои\u0306 заказ', 'мой-заказ'],
  ])('%s is %s in links', (name, written) => expect(slug(name)).toBe(written))

  it('stay distinct in links and conditions', () => {
    const names = ['Узнать цену', 'Заказать', 'Bán', 'Bàn']
    const links = names.map((name) => `[x](request:${slug(name)})`).join(' ')
    const loaded = withRequests(names, `${links}\n\n${exercise('A', 'request заказать gets 200')}`)
    expect(loaded.problems).toEqual([])
    expect(linked(loaded)).toEqual(names)
    expect(loaded.lesson.steps![0]!.when).toMatchObject([{ to: { path: '/1' } }])
  })

  it('may be written in a to z only where one name fits', () => {
    expect(linked(withRequests(['Créer', 'Größe'], '[x](request:creer) [y](request:gro-e)'))).toEqual([
      'Créer',
      'Größe',
    ])
    expect(only(withRequests(['Bán', 'Bàn'], '[x](request:ban)')).help).toContain('`request:bán`, `request:bàn`')
  })

  it('are still refused if they differ only in case or punctuation', () =>
    expect(only(withRequests(['Цена', 'цена!'], '')).message).toBe('two requests are called цена!'))
})

describe('[D71] ids of steps and sections', () => {
  const TITLES = ['Запуск', 'Запрос GET', 'GET', 'Ответ', 'Créer']
  const DIFF = '--- a/orders/main.py\n+++ b/orders/main.py\n@@\n-start = 1\n+start = 2\n'

  it('keep the ticks that were stored under a to z alone', () => {
    const { lesson } = withRequests([], TITLES.map((title) => exercise(title)).join(''))
    expect(lesson.steps!.map(({ id }) => id)).toEqual(['запуск', 'запрос-get', 'get-2', 'ответ', 'creer'])
    expect(listDoneSteps(lesson, ['step-2', 'get', 'creer', 'ответ'])).toEqual(['ответ', 'запрос-get', 'creer'])
  })

  it.each(['step', 'мой', 'мои\u0306'])('find steps/%s.diff', (name) => {
    const { lesson, problems } = withRequests([], exercise('Мой'), { [`steps/${name}.diff`]: DIFF })
    expect(problems).toEqual([])
    expect(lesson.steps![0]!.change).toHaveLength(1)
  })

  it('keep the earlier addresses of sections', () => {
    const { lesson, problems } = withRequests([], '## Один\n\n[a](#два) [b](#section-2)\n\n## Два\n\nB')
    expect(problems).toEqual([])
    expect(lesson.prose).toMatchObject([
      { id: 'один', formerId: 'section' },
      { id: 'два', formerId: 'section-2' },
    ])
  })

  it('are, or were, the numbered slugs in a to z, and no former id is another’s id', async () => {
    const title = fc.string({ unit: fc.constantFrom('a', 'é', 'ß', 'я', '重', ' ', '’'), maxLength: 3 })
    await fc.assert(
      fc.property(fc.array(title), (titles) => {
        const ids = titles.map(createIdMaker('step'))
        const plain = titles.map((one) => asciiSlug(one)).map(createIdMaker('step'))
        expect(ids.map(({ id, formerId = id }) => formerId)).toEqual(plain.map(({ id }) => id))
        const all = ids.flatMap(({ id, formerId }) => (formerId ? [id, formerId] : [id]))
        expect(new Set(all).size).toBe(all.length)
      }),
      { seed: 1 },
    )
  })
})
