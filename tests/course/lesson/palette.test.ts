import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { contrast, parseHex, toHex, type Oklch } from '../../../src/course/lesson/colour.ts'
import { fitAccentToTheme, listShadeCorrections, buildPaletteCss } from '../../../src/course/lesson/palette.ts'

const tokens = fs.readFileSync(path.resolve(import.meta.dirname, '../../../src/page/design/tokens.css'), 'utf8')
const [light = '', dark = ''] = tokens.split(":root[data-theme='dark']")

/** Returns every background colour of a theme. */
const groundsOf = (theme: string): Oklch[] =>
  [...theme.matchAll(/--surface[\w-]*: oklch\(([\d.]+) ([\d.]+) ([\d.]+)\)/g)].map(([, l, c, h]) => ({
    l: Number(l),
    c: Number(c),
    h: Number(h),
  }))

describe("a course's colour", () => {
  it('is read as people write it, and comes back the same', () => {
    for (const hex of ['#000000', '#ffffff', '#8b1a1a', '#00ff00', '#123456']) expect(toHex(parseHex(hex)!)).toBe(hex)
    expect(toHex(parseHex(' FA0 ')!)).toBe('#ffaa00')
    for (const other of ['red', '#12345', '', '#gggggg']) expect(parseHex(other)).toBeNull()
  })

  it('has the contrast that WCAG works out', () => {
    expect(contrast(parseHex('#000')!, parseHex('#fff')!)).toBeCloseTo(21, 1)
    expect(contrast(parseHex('#767676')!, parseHex('#fff')!)).toBeCloseTo(4.54, 1)
  })

  it('[K7] can be read on every ground of both themes, whatever the author chose', () => {
    expect([groundsOf(light).length, groundsOf(dark).length]).toEqual([5, 5])
    for (const hex of [
      '#ffff00',
      '#ffffff',
      '#000000',
      '#00ff00',
      '#0000ff',
      '#ff0000',
      '#808080',
      '#e8b500',
      '#8b1a1a',
      '#aee6ff',
      '#200040',
    ]) {
      const colour = parseHex(hex)!
      for (const ground of groundsOf(light))
        expect(contrast(fitAccentToTheme('light', colour), ground), `${hex} on light`).toBeGreaterThanOrEqual(4.5)
      for (const ground of groundsOf(dark))
        expect(contrast(fitAccentToTheme('dark', colour), ground), `${hex} on dark`).toBeGreaterThanOrEqual(4.5)
      // Checks the text on a button, also while the pointer is over it.
      for (const rule of buildPaletteCss(hex)
        .split('}')
        .filter((text) => text !== '')) {
        const [accent, hover, soft, on] = [...rule.matchAll(/oklch\(([\d.]+) ([\d.]+) ([\d.]+)\)/g)].map(
          ([, l, c, h]): Oklch => ({ l: Number(l), c: Number(c), h: Number(h) }),
        )
        expect(contrast(accent!, on!)).toBeGreaterThanOrEqual(4.5)
        expect(contrast(hover!, on!)).toBeGreaterThanOrEqual(4.5)
        expect(contrast(accent!, soft!)).toBeGreaterThanOrEqual(4.4)
      }
    }
  })

  it('[K7] stays as it is where people can read it; elsewhere the author is told', () => {
    expect(toHex(fitAccentToTheme('light', parseHex('#8b1a1a')!))).toBe('#8b1a1a')
    expect(listShadeCorrections('#8b1a1a')).toEqual([
      expect.stringMatching(
        /^In the dark theme, links and buttons are #[0-9a-f]{6}: #8b1a1a has a contrast of 1\.\d there, and text needs 4\.5\.$/,
      ),
    ])
  })
})
