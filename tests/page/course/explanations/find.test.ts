import { expect, it } from 'vitest'
import { findExplanation } from '../../../../src/page/course/search/explanations/find.ts'

it.each([
  ['coroutine was never awaited', 'A coroutine was never awaited'],
  ["main.py:9: RuntimeWarning: coroutine 'Shop.undo' was never awaited", 'A coroutine was never awaited'],
  ['TypeError: Object of type coroutine is not JSON serializable', 'A coroutine was never awaited'],
  ['TypeError: ‘Response’ object can’t be awaited', 'An object can’t be awaited'],
  ['KeyError: 404', 'KeyError'],
  ["KeyError: 'undo'", 'KeyError'],
  ["Server error '500 Internal Server Error' for url 'http://a/b'", 'HTTPStatusError'],
  ["httpx.HTTPStatusError: Client error '422 Unprocessable Content' for url 'http://a/b'", 'HTTPStatusError'],
  ['psycopg.errors.UndefinedTable: relation "seats" does not exist', 'No such table or column'],
  ['timed out after 30 s connecting', 'A call timed out'],
  ['orders/main.py:9 blocked the event loop for 2.00 s (time.sleep()).', 'A call blocked the event loop'],
  ['How do I undo my changes?', 'Undo your changes'],
  ['reset my code', 'Undo your changes'],
])('[K39] a search for %s is explained', (typed, title) => {
  expect(findExplanation(typed)?.title).toBe(title)
})

it.each([
  '',
  '(((',
  'timeout',
  'kafka',
  'reset file',
  'await',
  'error',
  'undone',
  'order 14045',
  'exist not does relation',
])('[K39] a search for "%s" is left to the other results', (typed) => expect(findExplanation(typed)).toBeUndefined())
