import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { gitHubPath, parseGitHubAddress } from '../../src/lib/github-address.ts'

it.each([
  ['school/shop.js', ''],
  [' https://www.GitHub.com/school/shop.js/?tab=readme-ov-file#usage\n', ''],
  ['<http://github.com/school/shop.js.git>', ''],
  ['git@github.com:school/shop.js.git', ''],
  ['ssh://git@github.com:22/school/shop.js', ''],
  ['git clone https://github.com/school/shop.js.git here', ''],
  ['gh repo clone school/shop.js', ''],
  ['github.com/school/shop.js/issues/3', ''],
  ['github.com/school/shop.js/tree/fix/a%20b/sub', 'fix|a b|sub'],
  ['https://github.com/school/shop.js/blob/main/compose.yaml?plain=1#L2', 'main|compose.yaml'],
  ['https://github.com/school/shop.js/releases/tag/api%2Fv1', 'api|v1'],
  ['https://github.com/school/shop.js/commit/1a2b3c4', '1a2b3c4'],
  ['https://github.com/school/shop.js/archive/refs/heads/main.zip', 'main'],
  ['https://raw.githubusercontent.com/school/shop.js/refs/heads/main/compose.yaml', 'main|compose.yaml'],
  ['https://example.org/#/playground/github/school/shop.js/tree/main', 'main'],
])('[PG12] reads %j', (text, rest) => {
  const refAndPath = rest.split('|').filter(Boolean)
  expect(parseGitHubAddress(text)).toEqual({ owner: 'school', repo: 'shop.js', refAndPath })
})

it.each([
  ['', 'Enter a repository'],
  ['https://github.com/school', 'not the address of a repository'],
  ['school/..', 'not the address of a repository'],
  ['school/shop/tree/%2E%2E/x', 'not the address of a repository'],
  ['https://example.org/school/shop', 'this address is on example.org'],
  ['https://github.com/school/shop/pull/3', 'pull request'],
])('[PG12] refuses %j', (text, message) => {
  expect(() => parseGitHubAddress(text)).toThrow(message)
})

it('[PG12] reads back any address that it writes', async () => {
  const address = fc.record({
    owner: fc.stringMatching(/^[a-z\d][a-z\d-]{0,8}$/),
    repo: fc.stringMatching(/^\w[\w-]{0,8}$/),
    refAndPath: fc.array(fc.string({ minLength: 1 }).filter((part) => !/\/|^\.\.?$|^refs$/.test(part))),
  })
  await fc.assert(
    fc.property(address, (given) => void expect(parseGitHubAddress(`github.com/${gitHubPath(given)}`)).toEqual(given)),
    { seed: 3, numRuns: 200 },
  )
})
