import * as z from 'zod/mini'
import { createStore, type StoreApi } from 'zustand/vanilla'
import { paceSchema } from '../../../contract/pace.ts'
import { LAYOUTS, type Layout } from '../../../contract/workbench.ts'
import type { SettingsStorage } from './ports.ts'

export const settingsSchema = z.object({
  theme: z.enum(['system', 'light', 'dark']),
  /** Part of the stored format, without effect: each lesson begins in real time. */
  pace: paceSchema,
  /** Sizes of the resizable panes by group, in per cent. */
  layout: z.record(z.string(), z.record(z.string(), z.number())),
  /** The layout that the learner chose in each lesson. */
  layouts: z.record(z.string(), z.enum(LAYOUTS)),
  /** The folded panes, under `wide`. Only the text stays folded from one page to the next. */
  folded: z.record(z.string(), z.array(z.string())),
  /**
   * Where labs run. `lesson` leaves it to the lesson, which uses the page's own sandbox by default. `host` is this
   * computer, at the latest of `hosts`.
   */
  runtime: z.enum(['lesson', 'local', 'webcontainer', 'host']),
  /** The lesson that the Continue button opens; '' before the first. */
  lastLesson: z.string(),
  /** The reading position in the text of each lesson. */
  reading: z.record(z.string(), z.tuple([z.number(), z.number()])),
  /** Names of the tabs that the learner chose in lessons' texts, the latest last. */
  tabs: z.array(z.string()),
  /** The history of all terminals, the latest last. */
  typed: z.array(z.string()),
  /** Addresses of programs on this computer that may run labs, the latest last. */
  hosts: z.array(z.string()),
  /** The learner's name, for their records and certificates. */
  name: z.string(),
  /** The learner takes the course in a class. Null leaves it to the course. */
  inClass: z.nullable(z.boolean()),
  /** The path that the learner has chosen. Null leaves it to `corePath`. */
  path: z.nullable(z.enum(['short', 'on-call', 'core', 'all'])),
  /** The learner leaves out the lessons that are further study. Settings without a `path` have only this. */
  corePath: z.boolean(),
  /** Wrap long lines of code. */
  wraps: z.boolean(),
  /** `auto` shows the file tree in all but the smallest projects. */
  fileTree: z.enum(['auto', 'shown', 'hidden']),
  /** Shortcuts that are a single character work. Speech input can trigger them by accident. */
  singleKeys: z.boolean(),
  /** The editor gives its text to screen readers. A page cannot detect whether one is in use. */
  screenReader: z.boolean(),
  /** The checks run during pauses in typing, before the learner asks for them. */
  checksAhead: z.boolean(),
  /**
   * `gradual` shows only `metControls`, and `usual` all but those that a later lesson `introduces`. Null until the
   * learner opens a lesson.
   */
  controls: z.nullable(z.enum(['usual', 'gradual', 'all'])),
  metControls: z.array(z.string()),
})
export type Settings = z.infer<typeof settingsSchema>
export type Theme = Settings['theme']
/** The short course, the on-call path, the core path, or the whole course. */
export type PathName = NonNullable<Settings['path']>
/** A block of the text, and how many of its pixels are scrolled out of view at the top. */
export type ReadingPosition = Settings['reading'][string]

export interface SettingsState extends Settings {
  setTheme(theme: Theme): void
  setLayout(group: string, sizes: Record<string, number>): void
  /** Null leaves the choice to the lesson. */
  chooseLayout(lessonId: string, layout: Layout | null): void
  setFolded(width: string, panes: readonly string[]): void
  setLastLesson(lessonId: string): void
  setRuntime(runtime: Settings['runtime']): void
  /** `place` is null at the beginning of the text. */
  setReading(lessonId: string, place: ReadingPosition | null): void
  chooseTab(name: string): void
  setTyped(typed: readonly string[]): void
  allowHost(address: string): void
  setName(name: string): void
  setInClass(inClass: boolean): void
  choosePath(path: PathName): void
  setWraps(wraps: boolean): void
  setFileTree(fileTree: Settings['fileTree']): void
  setSingleKeys(singleKeys: boolean): void
  setScreenReader(screenReader: boolean): void
  setChecksAhead(checksAhead: boolean): void
  setControls(controls: Settings['controls']): void
  meetControls(controls: readonly string[]): void
}

export type SettingsStore = StoreApi<SettingsState>

export const DEFAULT_SETTINGS: Settings = {
  theme: 'system',
  pace: { mode: 'paced', speed: 1 },
  layout: {},
  layouts: {},
  folded: {},
  lastLesson: '',
  typed: [],
  reading: {},
  tabs: [],
  runtime: 'lesson',
  hosts: [],
  name: '',
  inClass: null,
  path: null,
  corePath: false,
  wraps: false,
  fileTree: 'auto',
  singleKeys: true,
  screenReader: false,
  checksAhead: true,
  controls: null,
  metControls: [],
}

export const hasChosenPath = ({ path, corePath }: Settings): boolean => path !== null || corePath

/** The number of addresses to keep. A host has a new one each time it starts. */
const KEPT_HOSTS = 20
const KEPT_TABS = 20

/** The learner's settings for all lessons. Stored values that are invalid are ignored. */
export function createSettings(storage: SettingsStorage): SettingsStore {
  const stored = z.partial(settingsSchema).safeParse(storage.read())
  const store = createStore<SettingsState>()((set, get) => ({
    ...DEFAULT_SETTINGS,
    ...(stored.success ? stored.data : {}),
    setTheme: (theme) => set({ theme }),
    setLayout: (group, sizes) => set({ layout: { ...get().layout, [group]: sizes } }),
    chooseLayout(lessonId, layout) {
      const { [lessonId]: _former, ...others } = get().layouts
      set({ layouts: layout === null ? others : { ...others, [lessonId]: layout } })
    },
    setFolded: (width, panes) => set({ folded: { ...get().folded, [width]: [...panes] } }),
    setLastLesson: (lastLesson) => set({ lastLesson }),
    setRuntime: (runtime) => set({ runtime }),
    setReading(lessonId, place) {
      const { [lessonId]: _left, ...others } = get().reading
      set({ reading: place === null ? others : { ...others, [lessonId]: place } })
    },
    chooseTab: (name) => set({ tabs: [...get().tabs.filter((other) => other !== name), name].slice(-KEPT_TABS) }),
    setTyped: (typed) => set({ typed: [...typed] }),
    setName: (name) => set({ name }),
    setInClass: (inClass) => set({ inClass }),
    choosePath: (path) => set({ path, corePath: path !== 'all' }),
    setWraps: (wraps) => set({ wraps }),
    setSingleKeys: (singleKeys) => set({ singleKeys }),
    setScreenReader: (screenReader) => set({ screenReader }),
    setChecksAhead: (checksAhead) => set({ checksAhead }),
    setControls: (controls) => set({ controls }),
    meetControls: (controls) => set({ metControls: [...new Set([...get().metControls, ...controls])] }),
    setFileTree: (fileTree) => set({ fileTree }),
    allowHost: (address) =>
      set({ hosts: [...get().hosts.filter((other) => other !== address), address].slice(-KEPT_HOSTS) }),
  }))
  store.subscribe((state) =>
    storage.write(Object.fromEntries(Object.entries(state).filter(([key]) => key in DEFAULT_SETTINGS))),
  )
  return store
}
