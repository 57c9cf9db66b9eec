import { describe, expect, it } from 'vitest'
import { decodeFile, decodeText } from '../../src/contract/decode-text.ts'
import { toFileContent } from '../../src/contract/files.ts'

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le')

describe.each<[string, (text: string) => Buffer]>([
  ['UTF-8', (text) => Buffer.from(text)],
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16', (text) => utf16(`\uFEFF${text}`)],
  ['big-endian UTF-16', (text) => utf16(`\uFEFF${text}`).swap16()],
  ['UTF-16 without a mark', utf16],
  ['big-endian UTF-16 without a mark', (text) => utf16(text).swap16()],
])('[R3] %s', (_, save) => {
  it.each(['', 'rq', 'Name\r\nZoë\r\n', 'Name,Note\n王伟,😕\n'])('gives back %j', (text) => {
    expect([decodeText(save(text)), decodeFile(toFileContent(save(text)))]).toEqual([text, text])
  })

  it('keeps the only accent at the end of a long roster', () => {
    const text = `Name,Email\r\n${'Ann Lee,ann@school.example\r\n'.repeat(10_000)}André,andre@school.example\r\n`
    expect(decodeText(save(text)).slice(-40)).toBe(text.slice(-40))
  })
})

it.each([
  ['Andr\xe9', 'André'],
  ['Sin\xe9ad O\x92Brien', 'Sinéad O’Brien'],
  ['\x8a\xe1rka \x8e\xe1k', 'Šárka Žák'],
  ['\xde\xf3r', 'Þór'],
  ['Name\r\nJ\xfcrgen M\xfcller\r\n', 'Name\r\nJürgen Müller\r\n'],
  ['BME 201\r\nName\r\nFran\xe7ois\r\n', 'BME 201\r\nName\r\nFrançois\r\n'],
])('[R3] reads %j as Windows-1252', (bytes, text) => {
  expect(decodeText(Buffer.from(bytes, 'latin1'))).toBe(text)
})

it('[R3] keeps the only accent at the end of a long roster in Windows-1252', () => {
  const text = `Name\r\n${'Ann Lee\r\n'.repeat(50_000)}André\r\n`
  expect(decodeText(Buffer.from(text, 'latin1')).slice(-20)).toBe(text.slice(-20))
})

it.each([0, 1, 2])('[R3] reads UTF-8 wherever the detector’s sample ends in a character (%i)', (shift) => {
  const text = `é${'a'.repeat(shift)}${'王'.repeat(5000)}`
  expect(decodeText(Buffer.from(text))).toBe(text)
})
