import { startTransition, Suspense, useEffect, useState, type ComponentType, type ReactNode } from 'react'
import { LessonStoresProvider, type LessonStores } from '../lab/index.ts'
import { LessonSkeleton } from './LessonSkeleton.tsx'

/** Loaded in parallel with its content. The course index needs neither panes nor panels. */
const importPage = () => import('../shell/lab-page/LessonPage.tsx')

type Loading =
  | { state: 'loading' }
  | { state: 'failed'; error: Error }
  | { state: 'open'; stores: LessonStores; Page: ComponentType }

interface Opening {
  title: string
  /** Must be the same function on every render. */
  open(): Promise<LessonStores>
  /** Loads the page that shows the lab. Must be the same function on every render. */
  page?(): Promise<{ default: ComponentType }>
  /** Shown while it loads. */
  early?: ReactNode
  failed(error: Error, again: () => void): ReactNode
}

/** Opens the stores of a lab, shows its page, and closes them when the learner leaves. */
export function Opened({ title, open, page = importPage, early = <LessonSkeleton title={title} />, failed }: Opening) {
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
      <Suspense fallback={early}>
        <loading.Page />
      </Suspense>
    </LessonStoresProvider>
  )
}
