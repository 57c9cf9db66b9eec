import { describe, expect, it } from 'vitest'
import { findInTexts, respelt } from '../../../src/page/ui/course/search/search-lesson-text.ts'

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
  expect(respelt(texts, 'partiton ordre')).toBe('partition order')
  expect(respelt(texts, 'bookmrak gro')).toBe('bookmark gro')
  expect(['kubernetes', 'bookmark kubernetes', 'krt', ''].map((typed) => respelt(texts, typed))).toEqual([
    '',
    '',
    '',
    '',
  ])
})
