import type { Settings } from '../shared/stores/settings.ts'

/** From this width, there is room for the text, the code and the lab side by side. */
export const MONITOR_MEDIA_QUERY = '(min-width: 1800px)'
/** The width of the folded text, px. */
export const RAIL_WIDTH = 36
/** The least height of the lab below the code, px. */
const STRIP = 114

export const ENLARGE_KEYS = { code: 'Alt+Shift+L', map: 'Alt+Shift+M', panel: 'Alt+Shift+P' } as const

/**
 * The boundaries that the learner can move. `text` is between the text and everything else. The code is above the lab
 * (`code-above`) or beside it. The map is beside the panels, or shares their column (`map-above`, `map-watching`).
 * On a tablet, the text is beside the lab, and the code below both.
 */
export type Boundary =
  | ('text' | 'code-above' | 'code-beside' | 'map-beside' | 'map-above' | 'map-watching')
  | ('tablet-text' | 'tablet-code' | 'map-tablet')

type Sizes = Pick<Settings, 'layout'>

/** The group in the settings that holds the boundaries. */
export const BOUNDARIES = 'boundaries'

/** Returns the share of the text, the code or the map, in per cent, if the learner has moved that boundary. */
export const chosenShare = (settings: Sizes, boundary: Boundary): number | undefined =>
  settings.layout[BOUNDARIES]?.[boundary] ?? fromThreeColumns(settings)[boundary]

/** Settings from earlier versions have the sizes of three columns, and of the map in the third. */
function fromThreeColumns({ layout }: Sizes): Partial<Record<Boundary, number | undefined>> {
  const { prose, code, panels } = layout['lesson'] ?? {}
  return {
    text: prose,
    'code-beside': code && panels ? (100 * code) / (code + panels) : undefined,
    'map-above': layout['panels']?.['map'],
  }
}

export const isTextFolded = ({ folded }: Pick<Settings, 'folded'>): boolean =>
  folded['wide']?.includes('prose') ?? false

/** Returns the text's share of a page that is `width` px wide, in per cent. */
export function textShare(settings: Pick<Settings, 'layout' | 'folded'>, width: number): number {
  if (isTextFolded(settings)) return (100 * RAIL_WIDTH) / width
  return chosenShare(settings, 'text') ?? (100 * Math.min(Math.max(width * 0.3125, 300), 500)) / width
}

export const tabletTextShare = (settings: Sizes): number => chosenShare(settings, 'tablet-text') ?? 50

/** The code's share of the room beside the text, in per cent, unless it needs more. */
export const CODE_SHARE = 55
/** In px: 24 lines with the bars around them, and the height from which every panel shows its result. */
const HEIGHTS = { code: 502, lab: 277 }

/** [U50] Returns the code's share of `height` px above the lab, and whether that leaves the lab only a strip. */
export function codeAbove(height: number, isLabRaised: boolean): { share: number; isStrip: boolean } {
  const lab = isLabRaised ? HEIGHTS.lab : STRIP
  const share = Math.max(CODE_SHARE, (100 * Math.min(HEIGHTS.code, height - lab)) / height)
  return { share, isStrip: share > CODE_SHARE && height - HEIGHTS.code < HEIGHTS.lab && !isLabRaised }
}
