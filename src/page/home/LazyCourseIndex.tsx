import { Suspense, useState, type ComponentType } from 'react'
import { renewableLazy } from '../design/renewable-lazy.tsx'

let loaded: ComponentType | null = null

/** [U18] A lesson that is opened directly does without the index. Once this has resolved, the index shows at once. */
export async function loadCourseIndex(): Promise<{ default: ComponentType }> {
  loaded = (await import('./CourseIndex.tsx')).CourseIndex
  return { default: loaded }
}

const Loading = renewableLazy(loadCourseIndex)

export function LazyCourseIndex() {
  // React would keep the fallback of a lazy component for 300 ms, even if its code is there.
  const [Index] = useState<ComponentType>(() => loaded ?? Loading)
  return (
    <Suspense>
      <Index />
    </Suspense>
  )
}
