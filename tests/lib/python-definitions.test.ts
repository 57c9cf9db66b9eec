import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listDefinitions } from '../../src/lib/python-definitions.ts'

describe('the definitions of a Python file', () => {
  it('are named as Python names them, and the last of a name counts', () => {
    const source = ['def pay(', 'class Kasse:', '\tasync def zählen(self):', '# def old():', '@app.get', 'def pay():']
    expect(Object.fromEntries(listDefinitions(source.join('\r\n')))).toEqual({ pay: 6, Kasse: 2, 'Kasse.zählen': 3 })
  })

  it('include global variables, but no local ones', () => {
    const source = ['LIMIT = 3', 'orders: dict[str, int] = {}', 'def pay():', '    total = 1', 'app.state.x = 1']
    expect(Object.fromEntries(listDefinitions(source.join('\n')))).toEqual({ LIMIT: 1, orders: 2, pay: 3 })
  })

  it('are found at any depth, whatever stands between them', async () => {
    const other = fc.constantFrom(
      '',
      '    pass',
      '    default = 1',
      'default == 1',
      '        classes = []',
      '# class Old:',
    )
    const entry = fc.tuple(fc.nat(3), fc.constantFrom('def', 'async def', 'class'), fc.array(other, { maxLength: 3 }))
    const law = fc.property(fc.array(entry), (entries) => {
      const [lines, expected, path] = [[] as string[], new Map<string, number>(), [] as string[]]
      for (const [i, [depth, keyword, after]] of entries.entries()) {
        path.splice(depth, Infinity, `name${i}`)
        expected.set(path.join('.'), lines.push(`${'    '.repeat(path.length - 1)}${keyword} name${i}():`))
        lines.push(...after)
      }
      expect(listDefinitions(lines.join('\n'))).toEqual(expected)
    })
    await fc.assert(law, { seed: 1 })
  })
})
