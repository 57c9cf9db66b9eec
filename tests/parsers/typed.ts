import * as fc from 'fast-check'
import { readRequest } from '../../src/cli/input/run-inputs.ts'
import { UsageError } from '../../src/contract/usage-error.ts'
import { splitWords } from '../../src/lib/shell-split.ts'
import { requestOf } from '../page/panels/terminal/curl-request.ts'
import { Failure as TerminalError } from '../../src/shell/system/errors.ts'
import { headersText, parseHeaders, urlProblem } from '../../src/page/panels/http/headers.ts'
import { labUrl } from '../../src/page/panels/preview/address.ts'
import { bare, double, plainWords, single, type Quote, type Reading, type TextParser } from './kit.ts'

/** Typed requests: on the command line, in the terminal, and in the page's form. */
const complaint = ({ message }: Error): Reading => ({ value: null, complaints: [{ message, help: message }] })
const url = fc
  .tuple(fc.constantFrom('orders', 'payments'), fc.integer({ min: 1, max: 65_535 }), plainWords)
  .map(([host, port, path]) => `http://${host}:${port}/${encodeURI(path)}`)
const moment = fc.constantFrom('', ' @2s', ' @500ms', ' @3h50m', ' @1m1.5s')

const commandLine: TextParser = {
  name: '--request',
  read(text) {
    try {
      return { value: readRequest(text, '--request'), complaints: [] }
    } catch (error) {
      if (error instanceof UsageError) return complaint(error)
      throw error
    }
  },
  usual: fc.tuple(fc.constantFrom('GET', 'post'), url, fc.constantFrom('', ' {"item": "a@b.c"}', ' text'), moment).map(
    ([method, to, body, at]) =>
      () =>
        `${method} ${to}${body}${at}`,
  ),
  pieces: [
    'GET ',
    'POST',
    ' ',
    '\n',
    '@',
    '@2s',
    '@3h',
    '50m',
    '@1',
    '.',
    's',
    'http://',
    'orders:8001/',
    '{',
    '}',
    '"a": 1',
    '\t',
  ],
  saved: ['without its last line end', 'with more line ends behind it'],
  quotes: [],
}

const terminal: TextParser = {
  name: 'curl in the terminal',
  read(text) {
    const { words, error } = splitWords(text)
    if (error !== '') return { value: null, complaints: [{ message: error, help: error }] }
    try {
      return { value: requestOf(words.slice(1)), complaints: [] }
    } catch (thrown) {
      if (thrown instanceof TerminalError) return complaint(thrown)
      throw thrown
    }
  },
  usual: fc.tuple(url, plainWords, fc.constantFrom('-d', '--json', '--data-raw')).map(
    ([to, word, option]) =>
      (quote: Quote) =>
        `curl -is -X PUT -H ${quote(`x-a:${word}`)} ${option} ${quote(word)} ${to}`,
  ),
  pieces: [
    'curl ',
    '-',
    '-i',
    '-X',
    '-H ',
    '--json ',
    '--data=',
    'a: b',
    '"',
    "'",
    '\\',
    ' ',
    'http://',
    'orders:8001',
    '/',
    '%',
    '{',
    '}',
    '-m 2 ',
    '|',
    '$(',
  ],
  saved: ['without its last line end', 'with more line ends behind it'],
  quotes: [bare!, single!, double!],
}

const headers: TextParser = {
  name: 'headers in the page',
  read(text) {
    const { headers: found, problem } = parseHeaders(text)
    if (problem === '' && parseHeaders(headersText(found)).headers.join() !== found.join())
      throw new Error('headers are not read back as they are shown')
    return { value: found, complaints: problem === '' ? [] : [{ message: problem, help: problem }] }
  },
  usual: fc
    .array(fc.tuple(fc.constantFrom('accept', 'X-Request-Id', 'cookie'), plainWords), { maxLength: 4 })
    .map((all) => () => all.map(([name, value]) => `${name}: ${value}\n`).join('')),
  pieces: ['accept', ':', ' ', '\n', '\r', 'a', 'é', '"', '\t'],
  saved: [
    'with the line ends of Windows',
    'with blanks and tabs at the ends of its lines',
    'without its last line end',
    'with more line ends behind it',
  ],
  quotes: [],
}

const address: TextParser = {
  name: 'addresses in the page',
  read(text) {
    const problem = urlProblem(text)
    return { value: labUrl(text), complaints: problem === '' ? [] : [{ message: problem, help: problem }] }
  },
  usual: url.map((one) => () => one),
  pieces: ['http://', 'https://', 'orders', ':', '8001', '/', '?', '#', '%', ' ', '[', ']', '@', '.', '\\'],
  saved: ['with more line ends behind it'],
  quotes: [],
}

export const TYPED = [commandLine, terminal, headers, address]
