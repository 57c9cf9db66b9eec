import { lazyPart } from '../design/lazy.tsx'

/** Most lessons are no sittings, so none of this is in a lesson's own code. */
export const SittingPane = lazyPart(async () => ({ default: (await import('./SittingPane.tsx')).SittingPane }))
export const DeployButton = lazyPart(async () => ({ default: (await import('./DeployButton.tsx')).DeployButton }))
