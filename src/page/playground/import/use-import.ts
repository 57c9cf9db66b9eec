import { useEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { plural } from '../../../lib/plural.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import type { ImportedProject, ImportSource } from './stores/import.ts'
import { toast, persistentToast } from '../../design/index.ts'
import type { PlaygroundApp } from '../stores/ports.ts'

export type ImportStep =
  | { kind: 'listing' | 'saving' }
  | { kind: 'reading'; done: number; total: number }
  | { kind: 'choosing'; folders: readonly string[]; answer(folder: string | null): void }
  | { kind: 'review'; imported: ImportedProject; open(): void }
  | { kind: 'failed'; message: string }

export interface Importing {
  /** Null while no import is under way. */
  current: { source: ImportSource; step: ImportStep } | null
  start(source: ImportSource): void
  cancel(): void
}

/** Imports a project and opens it. `replace`: the project takes this page's place in the browser's history. */
export function useImport({ replace = false } = {}): Importing {
  const { importProject, projects } = useAppStores<PlaygroundApp>()
  const [, navigate] = useLocation()
  const [current, setCurrent] = useState<Importing['current']>(null)
  const running = useRef<AbortController | null>(null)
  useEffect(() => () => running.current?.abort(), [])

  async function run(source: ImportSource, signal: AbortSignal): Promise<void> {
    const show = (step: ImportStep): void => void (signal.aborted || setCurrent({ source, step }))
    /** Shows a step until the learner answers or cancels. */
    const ask = <T>(stepOf: (answer: (value: T) => void) => ImportStep): Promise<T> =>
      new Promise<T>((resolve, reject) => {
        signal.throwIfAborted()
        signal.addEventListener('abort', () => reject(signal.reason))
        show(stepOf(resolve))
      }).finally(() => show({ kind: 'listing' }))
    try {
      if (importProject === undefined) throw new Error('This page cannot import projects.')
      show({ kind: 'listing' })
      const imported = await importProject(source, {
        signal,
        progress: (done, total) => show({ kind: 'reading', done, total }),
        choose: (folders) => ask((answer) => ({ kind: 'choosing', folders, answer })),
      })
      const needsReview = [imported.left, imported.notes, imported.findings].some(({ length }) => length > 0)
      if (needsReview) await ask<void>((open) => ({ kind: 'review', imported, open }))
      show({ kind: 'saving' })
      const all = await projects()
      signal.throwIfAborted()
      const id = await all.create(imported)
      if (signal.aborted) return await all.remove(id)
      navigate(`/playground/${id}`, { replace })
      // A list of skipped files stays until it is dismissed, because a large project takes a while to open.
      if (!needsReview) (imported.skipped.length > 0 ? persistentToast : toast)(summaryOf(imported))
    } catch (error) {
      show({ kind: 'failed', message: getErrorMessage(error) })
    }
  }

  return {
    current,
    start(source) {
      running.current?.abort()
      running.current = new AbortController()
      void run(source, running.current.signal)
    },
    cancel() {
      running.current?.abort()
      setCurrent(null)
    },
  }
}

function summaryOf({ files, origin, skipped }: ImportedProject): string {
  const names = new Set(
    skipped.map(({ path }) => path.replace(/^.*\/(?=.)/, '').replace(/^.*(?=\.pyc$)|(?<=^\._).*/, '*')),
  )
  const without = names.size === 0 ? '' : ` Not needed here: ${[...names].join(', ')}.`
  return `Imported ${plural(Object.keys(files).length, 'file')} from ${origin}.${without}`
}
