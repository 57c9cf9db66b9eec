import type { Meaning } from '../../../design/index.ts'

/**
 * Grafana's colours of thresholds as the page's meanings, which have a shape each. Blue and others mean nothing by
 * themselves.
 */
export function thresholdColourToMeaning(colour: string | null): Meaning | null {
  if (colour === null) return null
  const name = colour.toLowerCase()
  const named = MEANINGS.find(([pattern]) => pattern.test(name))?.[1]
  if (named !== undefined) return named
  const hue = hueOf(name)
  return hue === null ? null : hue < 20 || hue > 340 ? 'failed' : hue < 65 ? 'degraded' : hue < 175 ? 'healthy' : null
}

const MEANINGS: readonly [RegExp, Meaning][] = [
  [/red$/, 'failed'],
  [/(orange|yellow)$/, 'degraded'],
  [/green$/, 'healthy'],
]

/** Of #rrggbb, #rgb and rgb(); null for greys and for what is none of them. */
function hueOf(colour: string): number | null {
  const [, long, short] = /^#(?:([\da-f]{6})[\da-f]{0,2}|([\da-f]{3}))$/.exec(colour) ?? []
  const hex = long ?? short?.replace(/./g, '$&$&')
  const parts = hex
    ? [0, 2, 4].map((at) => parseInt(hex.slice(at, at + 2), 16))
    : (/^rgba?\(([^)]+)/.exec(colour)?.[1]?.split(',').slice(0, 3).map(Number) ?? [])
  const [r = 0, g = 0, b = 0] = parts
  const [most, least] = [Math.max(r, g, b), Math.min(r, g, b)]
  if (most - least < 30) return null
  const sector =
    most === r ? (g - b) / (most - least) : most === g ? 2 + (b - r) / (most - least) : 4 + (r - g) / (most - least)
  return (sector * 60 + 360) % 360
}
