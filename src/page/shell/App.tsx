import { Fragment, Suspense, useEffect, type ComponentType, type ReactNode } from 'react'
import { Route, Router, Switch, useLocation } from 'wouter'
import { useHashLocation } from 'wouter/use-hash-location'
import { AppStoresProvider, useAppStores, useSettings } from '../shared/hooks.tsx'
import type { AppStores } from '../shared/stores/app-stores.ts'
import { Guard } from '../design/Guard.tsx'
import { Broken } from '../shared/Broken.tsx'
import { LazyCourseIndex } from '../home/LazyCourseIndex.tsx'
import { LessonLoader } from '../lesson/LessonLoader.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import { TopBars } from './TopBars.tsx'
import { useTheme } from '../shared/theme.ts'
import { renewableLazy } from '../design/renewable-lazy.tsx'
import { LoadLabPage } from '../workbench/Opened.tsx'

/** Neither the first page nor a lesson needs these. */
const around = () => import('./around.ts')
const HostQuestion = renewableLazy(async () => ({ default: (await around()).HostQuestion }))
const LinkLoader = renewableLazy(async () => ({ default: (await around()).LinkLoader }))
const OtherPages = renewableLazy(() => import('./OtherPages.tsx'))
const ProjectLoader = renewableLazy(() => import('../playground/ProjectLoader.tsx'))

const loadLabPage = () => import('./lab-page/LessonPage.tsx')

/** What a school puts around every page. */
type Around = ComponentType<{ children: ReactNode }>

/** Routes live behind the hash, so that any static host serves them, also from a folder. */
export function App({ stores, Around = Fragment }: { stores: AppStores; Around?: Around | undefined }) {
  return (
    <AppStoresProvider stores={stores}>
      <Router hook={useHashLocation}>
        <PageGuard>
          <TopBars />
          <PageGuard>
            <Pages Around={Around} />
          </PageGuard>
        </PageGuard>
      </Router>
    </AppStoresProvider>
  )
}

/** [U106] A page's failure ends when the learner goes to another page. */
function PageGuard({ children }: { children: ReactNode }) {
  const [location] = useLocation()
  return (
    <Guard of={location} instead={(failed) => <Broken {...failed} />}>
      {children}
    </Guard>
  )
}

function Pages({ Around }: { Around: Around }) {
  useTheme()
  const { progress, hostAddress } = useAppStores()
  const allowed = useSettings((settings) => settings.hosts)
  useEffect(() => {
    void progress.getState().load()
    const refresh = () => void progress.getState().refresh()
    addEventListener('focus', refresh)
    return () => removeEventListener('focus', refresh)
  }, [progress])
  if (hostAddress !== null && !allowed.includes(hostAddress))
    return (
      <Suspense>
        <HostQuestion address={hostAddress} />
      </Suspense>
    )
  return (
    <Around>
      <LoadLabPage value={loadLabPage}>
        <Routes />
      </LoadLabPage>
    </Around>
  )
}

function Routes() {
  return (
    <Switch>
      <Route path="/">
        <LazyCourseIndex />
      </Route>
      <Route path="/run/*">
        {(params) => (
          <Suspense>
            <LinkLoader key={params['*']} text={params['*']} />
          </Suspense>
        )}
      </Route>
      <Route path="/embed/*">
        {(params) => (
          <Suspense>
            <LinkLoader key={params['*']} text={params['*']} isEmbedded />
          </Suspense>
        )}
      </Route>
      <Route path="/playground/:id">
        {({ id }) => (
          <Suspense>
            <ProjectLoader key={id} id={id} />
          </Suspense>
        )}
      </Route>
      {/* An address may name one of the lesson's headings after its id. */}
      <Route path="/lesson/:part/:name/*?">
        {({ part, name }) => <LessonLoader key={`${part}/${name}`} id={`${part}/${name}`} />}
      </Route>
      <Route path="/lesson/*">
        <NotFound what="This lesson" />
      </Route>
      <Route>
        <Suspense>
          <OtherPages />
        </Suspense>
      </Route>
    </Switch>
  )
}
