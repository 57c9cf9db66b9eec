import type { Lab, SourceProblem } from '../../src/contract/lab.ts'
import type { Lesson } from '../../src/contract/lesson.ts'
import type {
  Draft,
  DraftStorage,
  FolderJournal,
  Journal,
  JournalContent,
  TabChannel,
  TabMessage,
  UnwrittenEdits,
} from '../../src/page/shared/stores/storage/types.ts'
import type { LessonProgress, Timers } from '../../src/page/shared/stores/ports.ts'
import type { StorePorts } from '../../src/page/shell/stores/stores.ts'
import { createPatientStorage } from '../../src/page/shared/stores/storage/patient-storage.ts'
import type { Version, VersionStorage } from '../../src/page/workbench/versions/stores/types.ts'
import * as runLinks from '../../src/page/workbench/share/adapters/run-links.ts'
import { fakeRuntime, type FakeRuntime } from './fake-runtime.ts'
import { sampleLesson } from './sample-lesson.ts'
import { fakeProjects } from './playground/fake-projects.ts'

/** A browser as the stores see it: the state that its tabs share. */
export interface FakeBrowser {
  drafts: DraftStorage & { stored: Map<string, Draft>; failWith: Error | null; saves: number }
  journal: Journal & { kept: Map<string, JournalContent> }
  folderJournal: FolderJournal & { kept: Map<string, UnwrittenEdits> }
  settings: { value: unknown }
  sittings: Map<string, string>
  progress: Map<string, LessonProgress>
  progressFails: boolean
  versions: ReturnType<typeof fakeVersions>
  /** Opens a tab. */
  tab(runtime?: FakeRuntime): FakeTab
}
export interface FakeTab {
  ports: StorePorts
  timers: FakeTimers
  runtime: FakeRuntime
  /** Ends the tab as a crash does, without finishing any work. */
  end(): void
}

export function fakeBrowser(): FakeBrowser {
  const stored = new Map<string, Draft>()
  const kept = new Map<string, JournalContent>()
  const listeners = new Set<(message: TabMessage) => void>()
  const projects = fakeProjects()
  let ids = 0
  const browser: FakeBrowser = {
    drafts: {
      stored,
      failWith: null,
      saves: 0,
      async load(id) {
        if (this.failWith !== null) throw this.failWith
        return structuredClone(stored.get(id) ?? null)
      },
      async save(draft, follows) {
        if (this.failWith !== null) throw this.failWith
        this.saves++
        if ((stored.get(draft.lessonId)?.version ?? 0) !== follows) return 'conflict'
        stored.set(draft.lessonId, structuredClone(draft))
        return 'saved'
      },
      remove: async (id) => void stored.delete(id),
    },
    journal: {
      kept,
      write: (lessonId, steps) => void kept.set(lessonId, JSON.parse(JSON.stringify(steps)) as JournalContent),
      read: (id) => kept.get(id) ?? null,
      clear: (id) => void kept.delete(id),
    },
    folderJournal: {
      kept: new Map(),
      write(id, unwritten) {
        this.kept.set(id, structuredClone(unwritten))
      },
      read(id) {
        return this.kept.get(id) ?? null
      },
      clear(id) {
        this.kept.delete(id)
      },
    },
    settings: { value: undefined },
    sittings: new Map(),
    progress: new Map(),
    progressFails: false,
    versions: fakeVersions(),
    tab(runtime = fakeRuntime()) {
      const timers = fakeTimers()
      const tabs = channel(listeners)
      const local = {
        read: (name: string) => JSON.parse(browser.sittings.get(name) ?? 'null') as unknown,
        write: (name: string, value: unknown) => Boolean(browser.sittings.set(name, JSON.stringify(value))),
        remove: (name: string) => void browser.sittings.delete(name),
      }
      const patient = createPatientStorage(timers, undefined, local)
      return {
        runtime,
        timers,
        end: tabs.end,
        ports: {
          runtime,
          timers,
          now: () => Date.UTC(2026, 11, 20),
          drafts: browser.drafts,
          journal: browser.journal,
          versionStorage: async () => browser.versions,
          projects: async () => projects,
          tabs,
          readLab: fakeReadLab,
          links: async () => runLinks,
          loadWorld: async () => undefined,
          projectOf: async (_lesson, files) => files,
          newId: () => `id${++ids}`,
          folders: {
            served: null,
            pick: null,
            last: async () => null,
            firstFiles: async () => ({ 'compose.yaml': 'services: {}' }),
          },
          folderJournal: browser.folderJournal,
          renderReadme: async (text) => [{ id: 'readme', title: 'README', html: text }],
          settings: {
            read: () => browser.settings.value,
            write: (value) => {
              browser.settings.value = value
            },
          },
          activity: {
            read: patient.read,
            write: (name, value, waits) => (waits ? patient : local).write(name, value),
          },
          progress: {
            load: async () => {
              if (browser.progressFails) throw new Error('blocked')
              return [...browser.progress.values()]
            },
            update: async (lessonId, change) => {
              if (browser.progressFails) throw new Error('blocked')
              browser.progress.set(lessonId, change(browser.progress.get(lessonId)))
            },
          },
        },
      }
    },
  }
  return browser
}

function fakeVersions(): VersionStorage & { stored: Map<string, Version[]>; fails: boolean } {
  const stored = new Map<string, Version[]>()
  return {
    stored,
    fails: false,
    load: async (id) => structuredClone(stored.get(id) ?? []),
    all: async () => [...stored].map(([lessonId, versions]) => ({ lessonId, versions })),
    async update(id, change) {
      if (this.fails) throw new Error('full')
      const versions = change(structuredClone(stored.get(id) ?? []))
      stored.set(id, structuredClone(versions))
      return versions
    },
  }
}

function channel(listeners: Set<(message: TabMessage) => void>): TabChannel & { end(): void } {
  const own = new Set<(message: TabMessage) => void>()
  return {
    end: () => {
      for (const listener of own) listeners.delete(listener)
    },
    post: (message) => {
      for (const listener of [...listeners]) listener(message)
    },
    listen(listener) {
      listeners.add(listener)
      own.add(listener)
      return () => listeners.delete(listener)
    },
  }
}

interface FakeTimers extends Timers {
  /** Lets `ms` of wall time pass. */
  pass(ms: number): void
}

function fakeTimers(): FakeTimers {
  let now = 0
  let pending: { at: number; action: () => void }[] = []
  return {
    after(ms, action) {
      const timer = { at: now + ms, action }
      pending.push(timer)
      return () => {
        pending = pending.filter((other) => other !== timer)
      }
    },
    pass(ms) {
      now += ms
      const due = pending.filter(({ at }) => at <= now)
      pending = pending.filter(({ at }) => at > now)
      for (const { action } of due) action()
    },
  }
}

export const lab: Lab = {
  name: 'sample',
  services: ['orders', 'payments'].map((name) => ({
    name,
    context: name,
    image: null,
    command: [],
    environment: {},
    ports: [8001],
    published: [],
    dependsOn: [],
    healthcheck: null,
    replicas: 1,
    networks: [],
  })),
}

/** Returns a problem if compose.yaml contains "broken", and the sample lab otherwise. */
async function fakeReadLab(files: Record<string, string>): Promise<{ lab: Lab | null; problems: SourceProblem[] }> {
  if (files['compose.yaml']?.includes('broken') !== true) return { lab, problems: [] }
  return {
    lab: null,
    problems: [{ file: 'compose.yaml', line: 3, key: 'services', message: 'is broken', help: 'Mend it.' }],
  }
}

export const lesson: Lesson = sampleLesson

/** Lets pending promises continue. */
export const settle = async (): Promise<void> => {
  for (let i = 0; i < 20; i++) await Promise.resolve()
}
