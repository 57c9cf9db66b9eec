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
    ...loadedWith(path.join(ROOT, 'src/page/app/start.ts')),
    ...loadedWith(path.join(ROOT, 'src/page/app/main.tsx')),
    ...loadedWith(path.join(ROOT, 'src/page/ui/pages/LessonPage.tsx')),
  ]
  expect(files.length).toBeGreaterThan(100)
  expect(files.filter((file) => /\/app\/lms\/|\/ui\/platform\//.test(file))).toEqual([])
  expect(
    [...loadedWith(path.join(ROOT, 'src/page/app/lms/open.ts'))].filter((file) => file.includes('/app/lms/')).length,
  ).toBeGreaterThan(8)
})
