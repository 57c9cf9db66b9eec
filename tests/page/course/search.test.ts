import { describe, expect, it } from 'vitest'
import { findClosest, findInTexts, correctSpelling } from '../../../src/lib/search-text.ts'

const texts = [
  {
    lesson: '01-a/01-b',
    sections: [
      {
        id: 'one',
        title: 'Cut it',
        text: `${'Some words before. '.repeat(9)}The bookmark of a group moves on, and the partition keeps its order.${' And after.'.repeat(20)}`,
      },
      { id: 'two', title: 'The bookmark', text: 'Short.' },
    ],
  },
]

describe('[K3] search finds a section', () => {
  it('by words and their beginnings, in any order, titles first', () => {
    expect(findInTexts(texts, 'book').map(({ section }) => section)).toEqual(['two', 'one'])
    expect(findInTexts(texts, 'order PARTI').map(({ section }) => section)).toEqual(['one'])
  })
  it('and shows the place', () => {
    const [hit] = findInTexts(texts, 'partition')
    expect(hit!.snippet).toMatch(/^… .*the partition keeps its order.* …$/)
    expect(hit!.snippet.length).toBeLessThan(140)
  })
  it('but not by the middle of a word, by signs alone, or by a letter or two', () => {
    expect(['mark', 'bo', '', '(((', 'nowhere'].flatMap((typed) => findInTexts(texts, typed))).toEqual([])
  })
})

it('[K3] a misspelt search stands for the most similar words of the texts', () => {
  expect(correctSpelling(texts, 'partiton ordre')).toBe('partition order')
  expect(correctSpelling(texts, 'bookmrak gro')).toBe('bookmark gro')
  expect(['kubernetes', 'bookmark kubernetes', 'krt', ''].map((typed) => correctSpelling(texts, typed))).toEqual([
    '',
    '',
    '',
    '',
  ])
})

it('a search that no section matches in full finds those with most of its words, the rarest first', () => {
  const section = (id: string, text: string) => ({ id, title: '', text })
  const sections = [
    section('common', 'the lab in a browser'),
    section('rare', 'an iPad in a browser'),
    section('one word', 'the lab'),
    section('none', 'a school'),
  ]
  const find = (typed: string) => findClosest([{ lesson: 'a', sections }], typed).map((hit) => hit.section)
  expect(find('lab ipad browser requirements')).toEqual(['rare', 'common'])
  expect(find('nothing alike')).toEqual([])
})

it('two characters are enough for a name such as k6, but not for a word', () => {
  const texts = [{ lesson: 'a', sections: [{ id: 'load', title: 'Load tests', text: 'Run k6.' }] }]
  expect(['k6', 'ru'].map((typed) => findInTexts(texts, typed).length)).toEqual([1, 0])
})
