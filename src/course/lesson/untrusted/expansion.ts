import { getFileText, selectTextFiles, type Files } from '../../../contract/files.ts'
import { readDiff } from '../../diff/parse-diff.ts'
import { listVariantValues, readDraw, substituteDrawnValues } from '../draw-variants.ts'
import type { MarkdownExtras } from '../markdown-extras.ts'
import { createCount, type Count, type Limit } from './allowance.ts'
import { SETTINGS } from './limits.ts'
import { createTextMeter } from './text-limits.ts'

const WRITTEN_OUT = 'with its variants and diffs expanded, the lesson has'
const SMALLER = 'Make its largest files smaller, or use fewer variants and diffs.'
const BYTES: Limit = { most: 20_000_000, what: WRITTEN_OUT, help: SMALLER }
const LINES: Limit = { most: 500_000, what: WRITTEN_OUT, unit: 'lines', help: SMALLER }
const DIFFS: Limit = {
  most: 1_000_000,
  what: 'in all variants together, the diffs have',
  help: 'Keep only the lines around each change.',
}
const YAML: Limit = {
  most: 500_000,
  what: 'in all variants together, the YAML of mutants and reviews has',
  help: 'Keep fewer of them.',
}
const CHECKS: Limit = {
  most: 2000,
  what: 'in all variants together, the lesson has',
  unit: 'checks',
  help: 'Split it in two.',
}

/**
 * [AU1] Measures what a lesson expands to, before anything is drawn, coloured, patched or embedded. Throws a
 * LessonTooLarge.
 */
export function requireModestExpansion(files: Files, extras: MarkdownExtras): void {
  const count = createCount()
  const measureText = createTextMeter(count, extras)
  const draw = readDraw(files)
  for (const values of draw === null ? [null] : listVariantValues(draw)) {
    const variant = values === null ? files : substituteDrawnValues(files, values)
    measureFiles(variant, count)
    measureText(variant)
  }
}

function measureFiles(files: Files, count: Count): void {
  const write = (text: string, file: string): void => {
    count(BYTES, text.length, { file, line: 1 })
    count(LINES, text.length - text.replaceAll('\n', '').length, { file, line: 1 })
  }
  for (const [file, text] of Object.entries(selectTextFiles(files))) {
    write(text, file)
    if (SETTINGS.test(file)) count(YAML, text.length, { file, line: 1 })
    if (file.startsWith('checks/')) count(CHECKS, text.match(/def\s+test_/g)?.length ?? 0, { file, line: 1 })
    if (!file.endsWith('.diff') || /^(start|solution)\//.test(file)) continue
    count(DIFFS, text.length, { file, line: 1 })
    // Each change makes a copy of its file, which is at most as long as the longer of these.
    for (const { path } of readDiff(text, file, [])) {
      const [start = '', solution = ''] = ['start', 'solution'].map((layer) => getFileText(files, `${layer}/${path}`))
      write(start.length > solution.length ? start : solution, file)
    }
  }
}
