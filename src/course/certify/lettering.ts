/**
 * Capital letters drawn as single strokes, as an engraver cuts them. They need no font, so a badge looks the same
 * everywhere, and its PNG can have a title. Part of the verifier's page.
 */

export type Point = readonly [number, number]

/**
 * Capitals are 10 high, and y grows downwards. `|` separates strokes. A stroke is a list of points (x,y) and arcs
 * (centre, two radii, first and last angle in degrees).
 */
const GLYPHS: Record<string, string> = {
  A: '0,10 4.3,0 8.6,10|1.5,6.7 7.1,6.7',
  B: '0,4.8 3.3,2.4,2.4,2.4,90,-90 0,0 0,10 3.8,7.4,2.6,2.6,90,-90 0,4.8',
  C: '4.9,5,4.9,5.1,-46,-314',
  D: '0,0 3,5,5,5,-90,90 0,10 0,0',
  E: '5.7,0 0,0 0,10 5.7,10|0,4.9 5.1,4.9',
  F: '5.6,0 0,0 0,10|0,5 5,5',
  G: '4.8,5,4.8,5.1,-48,-356 5.6,5.35',
  H: '0,0 0,10|7.4,0 7.4,10|0,4.9 7.4,4.9',
  I: '0,0 0,10',
  J: '4.7,0 2.3,7.6,2.4,2.5,0,160',
  K: '0,0 0,10|6.6,0 0,6.4|2.4,4.1 7,10',
  L: '0,0 0,10 5.3,10',
  M: '0,10 0,0 4.7,7.4 9.4,0 9.4,10',
  N: '0,10 0,0 7.5,10 7.5,0',
  O: '4.9,5,4.9,5.1,0,360',
  P: '0,10 0,0 3.4,2.9,2.9,2.9,-90,90 0,5.8',
  Q: '4.9,5,4.9,5.1,0,360|6,6.8 9.6,10.4',
  R: '0,10 0,0 3.4,2.8,2.8,2.8,-90,90 0,5.6|3.4,5.6 6.5,10',
  S: '3.2,2.35,2.9,2.45,-28,-255 3.1,7.5,3.2,2.6,-72,155',
  T: '0,0 7.4,0|3.7,0 3.7,10',
  U: '0,0 3.7,6.4,3.7,3.7,180,0 7.4,0',
  V: '0,0 4.1,10 8.2,0',
  W: '0,0 3,10 6.2,0.4 9.4,10 12.4,0',
  X: '0.2,0 7.6,10|7.4,0 0,10',
  Y: '0,0 3.9,5.6 7.8,0|3.9,5.6 3.9,10',
  Z: '0.2,0 6.9,0 0,10 7.1,10',
  0: '3.3,5,3.3,5.1,0,360',
  1: '0,1.8 2.6,0 2.6,10',
  2: '3.1,2.8,2.9,2.9,-165,38 0,10 6.2,10',
  3: '3,2.3,2.7,2.4,-155,90 3,7.4,3.1,2.7,-90,160',
  4: '5.2,10 5.2,0 0,7.2 7,7.2',
  5: '5.6,0 1.1,0 2.9,6.9,3.2,3.2,-135,150',
  6: '4.4,0 3.1,7,3.1,3.1,-148,212',
  7: '0,0 6.2,0 2,10',
  8: '3.1,2.3,2.5,2.4,0,360|3.1,7.4,3.1,2.7,0,360',
  9: '1.8,10 3.1,3,3.1,3.1,32,392',
  '&': '8,10 3.4,2.1,2.1,2.1,135,405 3.1,7.3,2.9,2.8,-130,-315 7.8,5.6',
  '-': '0,5.8 3.4,5.8',
  '.': '0,9.8 0,10',
  ',': '0.7,9.6 0,11.6',
  ':': '0,3.6 0,3.8|0,9.8 0,10',
  '/': '0,10.6 4,-0.6',
  "'": '0.4,0 0,2.6',
  '+': '0,5.4 6,5.4|3,2.4 3,8.4',
  '(': '4,5,4,7,-120,-240',
  ')': '-2,5,4,7,-60,60',
}

/** Combining accents, centred on their letter. */
const ACCENTS: Record<string, string> = {
  '\u0300': '-1,-3.4 0.6,-2.2',
  '\u0301': '1,-3.4 -0.6,-2.2',
  '\u0302': '-1.6,-2.2 0,-3.4 1.6,-2.2',
  '\u0303': '-2,-2.3 -0.8,-3.1 0.8,-2.3 2,-3.1',
  '\u0308': '-1.6,-2.6 -1.6,-2.5|1.6,-2.6 1.6,-2.5',
  '\u030a': '0,-2.4,1,1,0,360',
  '\u030c': '-1.6,-3.4 0,-2.2 1.6,-3.4',
  '\u0327': '0.6,10.2 1,11.8 -0.4,12.6',
}

const LETTER_GAP = 3.3
const WORD_GAP = 4.4

function strokesOf(glyph: string): Point[][] {
  return glyph.split('|').map((stroke) =>
    stroke.split(' ').flatMap((step): Point[] => {
      const [x = 0, y = 0, rx, ry = 0, from = 0, to = 0] = step.split(',').map(Number)
      if (rx === undefined) return [[x, y]]
      const steps = Math.ceil(Math.abs(to - from) / 12)
      return Array.from({ length: steps + 1 }, (_, i) => {
        const angle = ((from + ((to - from) * i) / steps) * Math.PI) / 180
        return [x + rx * Math.cos(angle), y + ry * Math.sin(angle)]
      })
    }),
  )
}

/** Sets a line of text in capitals, starting at 0,0. Returns null if it has a character that cannot be drawn. */
export function typesetCapitals(text: string): { lines: Point[][]; width: number } | null {
  const lines: Point[][] = []
  let [next, centre] = [0, 0]
  const draw = (strokes: Point[][], left: number): void => {
    lines.push(...strokes.map((stroke) => stroke.map(([x, y]): Point => [left + x, y])))
  }
  for (const character of text.toUpperCase().normalize('NFD').replace(/[–—]/g, '-').replaceAll('’', "'")) {
    if (character === ' ') next += WORD_GAP
    else if (ACCENTS[character]) draw(strokesOf(ACCENTS[character]), centre)
    else if (GLYPHS[character]) {
      const strokes = strokesOf(GLYPHS[character])
      const width = Math.max(...strokes.flat().map(([x]) => x))
      // Letters with slanted or open sides look further apart than they are.
      const kern = 'ATVWY'.includes(character) ? 0.8 : 0
      draw(strokes, next - kern)
      centre = next - kern + width / 2
      next += width + LETTER_GAP - 2 * kern - (character === 'L' ? 0.8 : 0)
    } else return null
  }
  return { lines, width: next - LETTER_GAP }
}
