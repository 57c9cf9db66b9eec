import { createContext, startTransition, Suspense, use, useEffect, useState } from 'react'
import type { ComponentType, ReactNode } from 'react'
import { LessonStoresProvider, type LessonStores } from '../lab/index.ts'
import { LessonSkeleton } from './LessonSkeleton.tsx'
import type { WorkbenchParts } from './parts.ts'

export interface LabPageProps {
  /** Says whose run this is, in place of the banner's own words. */
  aboutShared?: ReactNode
  /** Takes the place of the banner's buttons. */
  sharedActions?: ReactNode
  header?: ReactNode
  /** Below the header. */
  banner?: ReactNode
  /** Replaces some of the usual parts. Must be the same function on every render. */
  changeParts?(usual: WorkbenchParts): WorkbenchParts
}

export type LabPage = ComponentType<LabPageProps>

/** The shell puts the page of a lab together from all features. It is loaded in parallel with its content. */
export const LoadLabPage = createContext<(() => Promise<{ default: LabPage }>) | null>(null)

type Loading =
  | { state: 'loading' }
  | { state: 'failed'; error: Error }
  | { state: 'open'; stores: LessonStores; Page: LabPage }

interface Opening {
  title: string
  /** Must be the same function on every render. */
  open(): Promise<LessonStores>
  /** Loads another page than the usual one. Must be the same function on every render. */
  page?(): Promise<{ default: LabPage }>
  children?(Page: LabPage): ReactNode
  /** Shown while it loads. */
  early?: ReactNode
  failed(error: Error, again: () => void): ReactNode
}

/** Opens the stores of a lab, shows its page, and closes them when the learner leaves. */
export function Opened({ title, open, early = <LessonSkeleton title={title} />, failed, children, ...given }: Opening) {
  const page = given.page ?? use(LoadLabPage)!
  const [loading, setLoading] = useState<Loading>({ state: 'loading' })
  const [attempt, setAttempt] = useState(0)

  useEffect(() => {
    let left = false
    let opened: LessonStores | null = null
    const load = async () => {
      try {
        const [stores, { default: Page }] = await Promise.all([open().then((stores) => (opened = stores)), page()])
        if (left) await stores.dispose()
        // Renders in slices, so that the reader can still scroll and click in the early text.
        else startTransition(() => setLoading({ state: 'open', stores, Page }))
      } catch (error) {
        if (!left) setLoading({ state: 'failed', error: error instanceof Error ? error : new Error(String(error)) })
      }
    }
    void load()
    return () => {
      left = true
      void opened?.dispose()
    }
  }, [open, page, attempt])

  if (loading.state === 'failed')
    return failed(loading.error, () => {
      setLoading({ state: 'loading' })
      setAttempt(attempt + 1)
    })
  if (loading.state === 'loading') return early
  return (
    <LessonStoresProvider stores={loading.stores}>
      <Suspense fallback={early}>{children ? children(loading.Page) : <loading.Page />}</Suspense>
    </LessonStoresProvider>
  )
}
