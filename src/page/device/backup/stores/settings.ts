import { isRecord } from '../../../../lib/is-record.ts'
import { DEFAULT_SETTINGS, hasChosenPath, type Settings, type SettingsStore } from '../../../shared/stores/settings.ts'

/** Which settings a backup holds. The others depend on the machine, or must not come from a file. */
const IN_BACKUP = {
  theme: true,
  pace: true,
  layouts: true,
  lastLesson: true,
  reading: true,
  tabs: true,
  name: true,
  inClass: true,
  path: true,
  corePath: true,
  wraps: true,
  fileTree: true,
  singleKeys: true,
  screenReader: true,
  controls: true,
  metControls: true,
  // These depend on the screen.
  layout: false,
  folded: false,
  // This depends on the processor and the battery.
  checksAhead: false,
  // These decide where code runs, and which programs the page trusts.
  runtime: false,
  hosts: false,
  // A terminal's history may contain tokens, and Enter runs what it recalls.
  typed: false,
} satisfies Record<keyof Settings, boolean>

const KEYS = (Object.keys(IN_BACKUP) as (keyof Settings)[]).filter((key) => IN_BACKUP[key])
const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

export const backUpSettings = (settings: Settings): Partial<Settings> =>
  Object.fromEntries(KEYS.map((key) => [key, settings[key]]))

/** Restores the settings that the learner has not chosen in this browser. Returns whether any has changed. */
export function restoreSettings(theirs: Partial<Settings>, store: SettingsStore): boolean {
  const own = store.getState()
  const merged = (key: keyof Settings): unknown => {
    const [mine, other = mine]: unknown[] = [own[key], theirs[key]]
    // These two hold one choice.
    if ((key === 'path' || key === 'corePath') && hasChosenPath(own)) return mine
    if (isEqual(mine, DEFAULT_SETTINGS[key])) return other
    const isByLesson = key === 'layouts' || key === 'reading'
    return isByLesson && isRecord(mine) && isRecord(other) ? { ...mine, ...other, ...mine } : mine
  }
  const changed = KEYS.map((key) => [key, merged(key)] as const).filter(([key, value]) => !isEqual(value, own[key]))
  if (changed.length > 0) store.setState(Object.fromEntries(changed))
  return changed.length > 0
}
