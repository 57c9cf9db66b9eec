import { useIsTouch } from '../../shared/use-media-query.ts'

/** The height of a selectable row in px: large enough for a finger on touch devices. It must match the style sheets. */
export const useRowHeight = (): number => (useIsTouch() ? 44 : 26)
