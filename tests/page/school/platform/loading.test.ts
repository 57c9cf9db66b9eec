import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../../../src/node/system/paths.ts'

/**
 * Returns the files that a module loads at once. Type imports are removed at build time, and `import()` loads later.
 */
function loadedWith(file: string, known = new Set<string>()): Set<string> {
  if (known.has(file) || !/\.tsx?$/.test(file) || !existsSync(file)) return known
  known.add(file)
  for (const [, from] of readFileSync(file, 'utf8').matchAll(
    /^(?:import|export)(?! type\b)[^'"()]*?['"](\.[^'"]+)['"]/gm,
  ))
    loadedWith(path.resolve(path.dirname(file), from!), known)
  return known
}

it('[K9] a page that no learning platform opens loads nothing of this', () => {
  const files = [
    ...loadedWith(path.join(ROOT, 'src/page/shell/start.ts')),
    ...loadedWith(path.join(ROOT, 'src/page/shell/main.tsx')),
    ...loadedWith(path.join(ROOT, 'src/page/shell/lab-page/LessonPage.tsx')),
  ]
  expect(files.length).toBeGreaterThan(100)
  expect(files.filter((file) => file.includes('/school/platform/'))).toEqual([])
  expect(
    [...loadedWith(path.join(ROOT, 'src/page/school/platform/adapters/open.ts'))].filter((file) =>
      file.includes('/school/platform/adapters/'),
    ).length,
  ).toBeGreaterThan(8)
})
