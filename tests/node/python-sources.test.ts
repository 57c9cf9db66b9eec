import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { readKit } from '../../src/node/python-sources.ts'
import { ROOT } from '../../src/node/system/paths.ts'

it('an exported project has every file that its lab fixture imports, from the page as well', async () => {
  const { plugin } = await readKit()
  const inPage = readFileSync(path.join(ROOT, 'src/page/playground/download/adapters/export-project.ts'), 'utf8')
  const needed = [...(plugin['lab.py']! + plugin['plugin.py']!).matchAll(/^ *from \.(\w*) import ([\w, ]+)/gm)].flatMap(
    ([, module = '', names = '']) => (module === '' ? names.split(', ') : [module]),
  )
  expect(needed).toEqual(expect.arrayContaining(['searches', 'failures']))
  for (const name of needed) {
    expect(Object.keys(plugin)).toContain(`${name}.py`)
    if (name !== 'wire' && name !== 'lab_api') expect(inPage).toMatch(new RegExp(`[{,]${name}[,}]`))
  }
})
