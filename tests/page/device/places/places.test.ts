import { expect, it } from 'vitest'
import { parseHostAddress, buildHostCommand } from '../../../../src/page/device/places/address.ts'

it.each([
  [
    'the whole line',
    '  for a page   http://localhost:4173/?host=ws://localhost:4180/?token=0af3#/host',
    'ws://localhost:4180/?token=0af3',
  ],
  ['the address alone', 'ws://127.0.0.1:4181/?token=0af3', 'ws://127.0.0.1:4181/?token=0af3'],
  [
    'as a browser may copy it',
    'http://localhost:4173/?host=ws%3A%2F%2Flocalhost%3A4180%2F%3Ftoken%3D0af3',
    'ws://localhost:4180/?token=0af3',
  ],
  ['in quotes, with a line end', '"ws://[::1]:4180/?token=0af3"\n', 'ws://[::1]:4180/?token=0af3'],
  ['another computer', 'ws://192.0.2.7:4180/?token=0af3', null],
  ["a name that only begins like this one's", 'ws://localhost.example:4180/?token=0af3', null],
  ['no token', 'ws://localhost:4180/', null],
  ['something else', 'http://localhost:4173/', null],
])("[W6] a host's address is found in what is pasted: %s", (_, pasted, address) => {
  expect(parseHostAddress(pasted)).toBe(address)
})

it('[W6] a host is told to let a page in that is not of its own computer', () => {
  expect(buildHostCommand(new URL('http://localhost:4173/#/x'))).toBe('npx faultline host . --wait')
  expect(buildHostCommand(new URL('https://course.example/a/'))).toBe(
    'npx faultline host . --wait --origin https://course.example',
  )
})
