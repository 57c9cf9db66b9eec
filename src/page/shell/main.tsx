import { startTransition } from 'react'
import { createRoot } from 'react-dom/client'
import { SCHOOL_TAG } from '../../contract/school.ts'
import { TAB_KEY } from '../lab/memory/stores/out-of-memory.ts'
import { tryWebStorage } from '../shared/stores/storage/storage.ts'
import { App } from './App.tsx'
import { dropStrayClicks } from '../shared/double-clicks.ts'
import { loadCourseIndex } from '../home/LazyCourseIndex.tsx'
import { keepFocus } from '../shared/keep-focus.ts'
import { composeApp } from './composition-root.ts'
import { isIsolatedPage } from '../device/offline/adapters/isolated-address.ts'
import { registerServiceWorker } from '../device/offline/adapters/register.ts'

dropStrayClicks()
// The reader of a blog post has not asked for a copy of the course.
if (!location.hash.startsWith('#/embed/')) registerServiceWorker()
if (tryWebStorage((storage) => storage.getItem(TAB_KEY) ?? sessionStorage.getItem(TAB_KEY)))
  import('../lab/memory/adapters/killed-tab.ts').then(({ findKilledTab }) => findKilledTab()).catch(() => {})
if (import.meta.env.DEV) await (await import('./mocks/in-page.ts')).mockFromAddress()

/** Present only in a course that was built for a learning platform. Other pages do not load the code for it. */
const forPlatform = document.querySelector<HTMLMetaElement>('meta[name="learning-platform"]')

async function show(): Promise<void> {
  keepFocus()
  // If this fails, the index tries again and reports it.
  const index = location.hash.startsWith('#/lesson/') ? null : loadCourseIndex().catch(() => {})
  const platform =
    forPlatform === null ? undefined : await (await import('../school/platform/adapters/open.ts')).connect(forPlatform)
  const isSchool = document.querySelector(`meta[name="${SCHOOL_TAG}"]`) !== null
  const around = isSchool ? import('../school/learner/InSchool.tsx') : undefined
  const stores = await composeApp(
    platform,
    isSchool ? await (await import('../school/adapters/open.ts')).openSchool() : undefined,
  )
  const Around = (await around)?.InSchool
  await index
  const render = () => createRoot(document.getElementById('root')!).render(<App stores={stores} Around={Around} />)
  // A transition renders in short tasks, between which a phone stays responsive.
  if (/^#?\/?$/.test(location.hash)) startTransition(render)
  else render()
}

if (isIsolatedPage(location) || document.querySelector('meta[name^="webcontainer-"]'))
  void import('../device/places/adapters/web-container-page.ts')
    .then(({ prepareForContainers }) => prepareForContainers())
    .then((isShown) => (isShown ? show() : undefined), show)
else void show()
