import { Suspense, type ReactNode } from 'react'
import { NOT_IN_COURSE } from '../../../contract/packages.ts'
import { useLessonStores, useRun } from '../../lab/index.ts'
import { lazyPart } from '../../design/lazy.tsx'
import type { PackageStores } from './stores/packages.ts'

const PackageNotices = lazyPart(() => import('./PackageNotices.tsx'))

/** Loads the notices about packages where there can be any. `children` are shown while there is none. */
export function LazyPackageNotices({ children }: { children?: ReactNode }) {
  const { packages } = useLessonStores<PackageStores>()
  const lacks = useRun((run) => run.began?.lab.notes?.some((note) => note.includes(NOT_IN_COURSE)))
  if (packages === undefined && !lacks) return children
  return (
    <Suspense>
      <PackageNotices>{children}</PackageNotices>
    </Suspense>
  )
}
