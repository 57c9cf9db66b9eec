import fs from 'node:fs'
import { expect, it } from 'vitest'
import { checkBrowserSupport } from '../../src/runtime/local/browser-support.ts'
import { FIRST_VERSIONS } from '../../src/runtime/local/browser-versions.ts'
import { CHROME_ON_IPAD, IPHONE } from '../browser/user-agents.ts'

const whole = { WebAssembly, Worker: function Worker() {} as unknown as typeof globalThis.Worker, Promise }

it.each([
  ['WebAssembly', { ...whole, WebAssembly: undefined }, 'The browser lacks WebAssembly,'],
  ['workers', { ...whole, Worker: undefined }, 'The browser lacks workers,'],
  ['JSPI', { ...whole, WebAssembly: { Module: WebAssembly.Module } }, '(JSPI)'],
  ['newer parts of JavaScript', { ...whole, Promise: { resolve: Promise.resolve } }, '`Promise.withResolvers`'],
])('[K6] a browser without %s is told so, with what still works', (_, scope, words) => {
  const lacking = checkBrowserSupport(scope as never)
  expect(lacking?.reason).toBe('unsupported')
  expect(lacking?.message).toContain(words)
  expect(lacking?.help).toMatch(/You can still read and edit.*on your computer/)
})

it('[K6] one that has everything is not', () => {
  expect(checkBrowserSupport(whole)).toBeNull()
})

const CHROME =
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/136.0.0.0 Safari/537.36'
const SAFARI =
  'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/26.2 Safari/605.1.15'

it.each([
  ['Chrome 137 or later, and this is version 136', { userAgent: CHROME }],
  ['Edge 137 or later', { userAgent: `${CHROME} EdgA/136.0.0.0` }],
  ['Samsung Internet 30 or later', { userAgent: CHROME.replace('Chrome', 'SamsungBrowser/29.0 Chrome') }],
  ['Firefox 153 or later', { userAgent: 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0' }],
  ['Safari 27 or later, and this is version 26', { userAgent: SAFARI }],
  ['iPadOS 27 or later', { userAgent: SAFARI, maxTouchPoints: 5 }],
  ['iPadOS 27 or later, whichever browser', { userAgent: CHROME_ON_IPAD }],
  ['iOS 27 or later, whichever browser', { userAgent: IPHONE }],
  ['a setting or a policy', { userAgent: CHROME.replace('136', '137') }],
  ['Chrome 137, Edge 137, Firefox 153, Safari 27', { userAgent: `${CHROME} OPR/90.0.0.0` }],
])('[K6] the advice fits the browser: %s', (words, navigator) => {
  expect(checkBrowserSupport({ ...whole, WebAssembly: {} as never, navigator })?.help).toContain(words)
})

it('[K6] the manual names the same versions', () => {
  const manual = fs.readFileSync('docs/learning/COURSE.md', 'utf8')
  for (const { name, first } of FIRST_VERSIONS) expect(manual).toMatch(new RegExp(`${name}.* \\| ${first} \\|`))
})
