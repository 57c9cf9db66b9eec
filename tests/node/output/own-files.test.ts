import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { writeResults } from '../../../src/grading/write-results.ts'
import { OWN_FILES, readContents, writeOwnFiles, type Output } from '../../../src/node/output/own-files.ts'
import { tempFolder } from '../../tools/temp.ts'

const PAGES: Output = { name: 'pages', findUnlisted: () => [] }

function textsIn(folder: string): Record<string, string> {
  const { [OWN_FILES]: _list, ...files } = readContents(folder)
  return Object.fromEntries(Object.entries(files).map(([name, content]) => [name, String(content)]))
}

describe('[CM1] writing into a folder', () => {
  it('replaces and removes its own files, and no others', () => {
    const out = tempFolder({ '.git/HEAD': 'mine', 'a/mine': 'mine' })
    writeOwnFiles(out, { ...PAGES, name: 'other' }, { other: '1' })
    writeOwnFiles(out, PAGES, { index: '1', 'a/old': '1', 'b/c/old': '1', edited: '1' })
    fs.writeFileSync(path.join(out, 'edited'), 'mine')
    writeOwnFiles(out, PAGES, { index: '2' })
    expect(textsIn(out)).toEqual({ '.git/HEAD': 'mine', 'a/mine': 'mine', edited: 'mine', index: '2', other: '1' })
    expect(fs.existsSync(path.join(out, 'b'))).toBe(false)
  })

  it.each(['added', 'edited'])('writes nothing if a file that the user has %s is in the way', (name) => {
    const out = tempFolder()
    writeOwnFiles(out, PAGES, { old: '1', edited: '1' })
    fs.writeFileSync(path.join(out, name), 'mine')
    const before = readContents(out)
    expect(() => writeOwnFiles(out, PAGES, { first: '2', [name]: '2' })).toThrow(path.join(out, name))
    expect(readContents(out)).toEqual(before)
  })

  it('knows its files after Git has changed their line endings', () => {
    const out = tempFolder()
    writeOwnFiles(out, PAGES, { solution: 'a\nb\n' })
    fs.writeFileSync(path.join(out, 'solution'), 'a\r\nb\r\n')
    writeOwnFiles(out, PAGES, {})
    expect(textsIn(out)).toEqual({})
  })

  it('can be repeated after it was stopped halfway', () => {
    const out = tempFolder()
    writeOwnFiles(out, PAGES, { a: '1', b: '1', c: '1' })
    const rename = fs.renameSync
    {
      using _stopped = vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
        if (to !== path.join(out, 'b')) return rename(from, to)
        fs.rmSync(from)
        throw new Error('stopped')
      })
      expect(() => writeOwnFiles(out, PAGES, { a: '2', b: '2', c: '2' })).toThrow('stopped')
    }
    expect(textsIn(out)).toEqual({ a: '2', b: '1', c: '1' })
    writeOwnFiles(out, PAGES, { a: '3', b: '3' })
    expect(textsIn(out)).toEqual({ a: '3', b: '3' })
  })

  it('removes nothing outside the folder, whatever its list says', () => {
    const dir = tempFolder({ mine: '1' })
    const [out, list] = [path.join(dir, 'out'), path.join(dir, 'out', OWN_FILES)]
    writeOwnFiles(out, PAGES, { mine: '1' })
    fs.writeFileSync(list, fs.readFileSync(list, 'utf8').replace('"mine"', '"../mine"'))
    writeOwnFiles(out, PAGES, {})
    expect(fs.existsSync(path.join(dir, 'mine'))).toBe(true)
  })
})

describe("[CM1] a class's results", () => {
  it("replace neither a website's page nor a gradebook with marks by hand", () => {
    expect(() => writeResults(tempFolder({ 'index.html': 'mine' }), { 'index.html': '1' })).toThrow('index.html')
    const out = tempFolder()
    writeResults(out, { 'gradebook.csv': '1' })
    fs.writeFileSync(path.join(out, 'gradebook.csv'), 'mine')
    expect(() => writeResults(out, { 'gradebook.csv': '2' })).toThrow('gradebook.csv')
  })

  it('replace those of release 1.1, which has no list', () => {
    const kept = { 'evidence/a.json': '1', 'gradebook.csv': '1', 'learners/notes.html': 'mine' }
    const old = { 'results.json': '{"faultline": "1.1.0"}', 'learners/one-123abc.html': '1', 'feedback.zip': '1' }
    const out = tempFolder({ ...kept, ...old })
    writeResults(out, { 'results.json': '2' })
    expect(textsIn(out)).toEqual({ ...kept, 'results.json': '2' })
    writeResults(out, { 'gradebook.csv': '3' })
    expect(textsIn(out)).toEqual({ ...kept, 'gradebook.csv': '3' })
  })
})
