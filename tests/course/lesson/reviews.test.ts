import { expect, it } from 'vitest'
import { lessonFiles, only, parse } from './helpers.ts'

const DIFF = '--- a/orders/main.py\n+++ b/orders/main.py\n@@\n-solution = 1\n+solution = 2\n'
const HEAD = 'title: Tidy up\ndescription: It is tidier.\nverdict: It is not.\n'
const withProof = (...steps: string[]): string =>
  `${HEAD}bug:\n  lines: ['+solution = 2']\n  proof:\n${steps.map((step) => `    - ${step}\n`).join('')}`
const review = (yaml: string, more: Record<string, string> = {}) =>
  parse(lessonFiles({ 'reviews/tidy/review.yaml': yaml, 'reviews/tidy/change.diff': DIFF, ...more }))

it('[RV1] a proof uses saved and written requests, saved and general faults, and the other steps', () => {
  const { problems, reviews } = review(
    withProof(
      '{send: create-an-order, json: {item: cup}, times: 3}',
      '{send: DELETE http://orders:8001/orders/1, headers: {X-Key: k}}',
      'inject: slow-payments',
      'inject: orders returns 503',
      'clear: faults',
      'wait: 5',
      'restart: orders',
    ),
  )
  expect(problems).toEqual([])
  expect(reviews![0]!.bug).toMatchObject({
    lines: ['+ solution = 2'],
    proof: [
      {
        request: { method: 'POST', body: '{"item":"cup"}', times: 3, headers: [['content-type', 'application/json']] },
      },
      { request: { method: 'DELETE', url: 'http://orders:8001/orders/1', headers: [['X-Key', 'k']] } },
      { fault: { spec: { latency: 3000 } } },
      { fault: { spec: { httpStatus: 503 }, scope: { to: 'orders' } } },
      { do: 'clear' },
      { do: 'wait', seconds: 5 },
      { do: 'restart', service: 'orders' },
    ],
  })
  expect(review(HEAD).reviews![0]).not.toHaveProperty('bug')
})

it.each<[string, Record<string, string>, string, number, string]>([
  [withProof('wait: 1', 'send: nothing'), {}, 'review.yaml', 8, 'there is no request nothing'],
  [withProof('inject: fire'), {}, 'review.yaml', 7, 'there is no fault fire'],
  [withProof('restart: nobody'), {}, 'review.yaml', 7, 'there is no service nobody'],
  [withProof('{wait: 1, times: 2}'), {}, 'review.yaml', 7, 'exactly one action'],
  [withProof('wait: 1').replace('= 2', '= 3'), {}, 'review.yaml', 5, 'the change has no line'],
  [
    HEAD,
    { 'reviews/tidy/change.diff': DIFF.replace('= 1', '= 0') },
    'change.diff',
    3,
    'does not apply to the solution',
  ],
  [HEAD, { 'reviews/tidy/notes.md': '' }, 'notes.md', 1, 'a review does not use this file'],
])('[RV1] mistake %# is reported with its line, and does not prevent grading', (yaml, more, file, line, message) => {
  const loaded = review(yaml, more)
  expect(only(loaded)).toMatchObject({ file: `reviews/tidy/${file}`, line, message: expect.stringContaining(message) })
  expect(loaded.fatal).toEqual([])
})
