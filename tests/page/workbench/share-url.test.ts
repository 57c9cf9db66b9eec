import { expect, it } from 'vitest'
import { buildShareUrl } from '../../../src/page/workbench/share/share-url.ts'

it.each([
  ['http://localhost:4173/#/lesson/x', 'http://localhost:4173/#/run/1.a'],
  ['http://example.org/course/isolated.html?x=1#/', 'http://example.org/course/isolated.html#/run/1.a'],
  ['https://user:secret@example.org/?auth=Basic+abc&sig=secret#/', 'https://example.org/#/run/1.a'],
  // Private parameters of this machine stay out of the link.
  ['http://localhost:4173/?folder=secret#/folder', 'http://localhost:4173/#/run/1.a'],
  ['http://localhost:4173/?host=ws%3A%2F%2Flocalhost%3A4180%2F%3Ftoken%3Dsecret#/', 'http://localhost:4173/#/run/1.a'],
  // So do the learner's name and the key to their visit.
  [
    'https://lms.example/1/index.html?lesson=01-a/01-b&endpoint=https%3A%2F%2Flms.example%2F&fetch=x&actor=%7B%7D&registration=1&activityId=2#/lesson/01-a/01-b',
    'https://lms.example/1/index.html?lesson=01-a%2F01-b#/run/1.a',
  ],
])('[PG22] a link from %s is %s', (own, link) => {
  expect(buildShareUrl('/run/1.a', own)).toBe(link)
})
