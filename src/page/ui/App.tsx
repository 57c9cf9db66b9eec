import { Fragment, Suspense, useEffect, useState, type ComponentType, type ReactNode } from 'react'
import { Route, Router, Switch, useLocation } from 'wouter'
import { useHashLocation } from 'wouter/use-hash-location'
import { AppStoresProvider, useAppStores, useSettings, type AppStores } from '../stores/index.ts'
import { Guard } from './design/Guard.tsx'
import { Broken } from './pages/Broken.tsx'
import { LazyCourseIndex } from './pages/LazyCourseIndex.tsx'
import { LessonLoader } from './pages/LessonLoader.tsx'
import { LessonSkeleton } from './pages/LessonSkeleton.tsx'
import { NotFound } from './pages/NotFound.tsx'
import { TopBars } from './TopBars.tsx'
import { useTheme } from './common/theme.ts'
import { renewableLazy } from './design/renewable-lazy.tsx'

/** Neither the first page nor a lesson needs these. */
const around = () => import('./pages/around.ts')
const FolderLoader = renewableLazy(async () => ({ default: (await around()).FolderLoader }))
const GlossaryPage = renewableLazy(async () => ({ default: (await around()).GlossaryPage }))
const HostLoader = renewableLazy(async () => ({ default: (await around()).HostLoader }))
const HostQuestion = renewableLazy(async () => ({ default: (await around()).HostQuestion }))
const LinkLoader = renewableLazy(async () => ({ default: (await around()).LinkLoader }))
const PartPage = renewableLazy(async () => ({ default: (await around()).PartPage }))
const PartReview = renewableLazy(async () => ({ default: (await around()).PartReview }))
const ProgressPage = renewableLazy(async () => ({ default: (await around()).ProgressPage }))
const RecordPage = renewableLazy(async () => ({ default: (await around()).RecordPage }))
const DefencePage = renewableLazy(() => import('./defence/DefencePage.tsx'))
const ManualPage = renewableLazy(() => import('./manual/ManualPage.tsx'))
const OfflinePage = renewableLazy(() => import('./offline/OfflinePage.tsx'))
const PuzzlePages = renewableLazy(() => import('./puzzles/PuzzlePages.tsx'))
const ReviewPage = renewableLazy(() => import('./daily/ReviewPage.tsx'))
const SchoolPages = renewableLazy(() => import('./school/SchoolPages.tsx'))
const SelfTestPage = renewableLazy(() => import('./self-test/SelfTestPage.tsx'))
const CertificatePage = renewableLazy(() => import('./certificate/CertificatePage.tsx'))
const VerifyPage = renewableLazy(() => import('./certificate/VerifyPage.tsx'))
const PlaygroundHome = renewableLazy(() => import('./playground/PlaygroundHome.tsx'))
const GitHubLink = renewableLazy(() => import('./playground/import/GitHubLink.tsx'))
const ProjectLoader = renewableLazy(() => import('./playground/ProjectLoader.tsx'))
const SittingLoader = renewableLazy(async () => ({
  default: (await import('./sitting/SittingLoader.tsx')).SittingLoader,
}))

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
      <Routes />
    </Around>
  )
}

function Routes() {
  const { authoring } = useAppStores()
  const [Authoring] = useState(() => renewableLazy(authoring!))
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
      <Route path="/host">
        <Suspense>
          <HostLoader />
        </Suspense>
      </Route>
      <Route path="/folder">
        <Suspense>
          <FolderLoader key="last" />
        </Suspense>
      </Route>
      <Route path="/folder/choose">
        <Suspense>
          <FolderLoader key="choose" choose />
        </Suspense>
      </Route>
      <Route path="/playground">
        <Suspense>
          <PlaygroundHome />
        </Suspense>
      </Route>
      <Route path="/playground/github/*">
        {(params) => (
          <Suspense>
            <GitHubLink key={params['*']} path={params['*']} />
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
      <Route path="/sitting/:part/:name/:how?">
        {({ part, name, how }) => (
          <Suspense>
            <SittingLoader key={`${part}/${name}`} id={`${part}/${name}`} isNew={how === 'new'} />
          </Suspense>
        )}
      </Route>
      <Route path="/today">
        <Suspense>
          <SittingLoader key="today" />
        </Suspense>
      </Route>
      <Route path="/part/:part">
        {({ part }) => (
          <Suspense>
            <PartPage part={part} />
          </Suspense>
        )}
      </Route>
      <Route path="/part/:part/review">
        {({ part }) => (
          <Suspense>
            <PartReview key={part} part={part} />
          </Suspense>
        )}
      </Route>
      <Route path="/review">
        <Suspense>
          <ReviewPage />
        </Suspense>
      </Route>
      <Route path="/defend/*">
        {(params) => (
          <Suspense>
            <DefencePage id={params['*']} />
          </Suspense>
        )}
      </Route>
      <Route path="/puzzles/:id?/:moves?">
        {(params) => (
          <Suspense>
            <PuzzlePages {...params} />
          </Suspense>
        )}
      </Route>
      <Route path="/progress">
        <Suspense>
          <ProgressPage />
        </Suspense>
      </Route>
      <Route path="/record/:part">
        {({ part }) => (
          <Suspense>
            <RecordPage part={part} />
          </Suspense>
        )}
      </Route>
      <Route path="/certificate/*?">
        {(params) => (
          <Suspense>
            <CertificatePage chosen={params['*']} />
          </Suspense>
        )}
      </Route>
      <Route path="/verify/*?">
        {(params) => (
          <Suspense>
            <VerifyPage key={params['*']} given={params['*']} />
          </Suspense>
        )}
      </Route>
      <Route path="/glossary/*?">
        <Suspense>
          <GlossaryPage />
        </Suspense>
      </Route>
      <Route path="/school/*?">
        <Suspense>
          <SchoolPages />
        </Suspense>
      </Route>
      <Route path={/^\/(write|shared)(\/|$)/}>
        <Suspense fallback={<LessonSkeleton title="Lesson" />}>
          <Authoring />
        </Suspense>
      </Route>
      <Route path="/offline">
        <Suspense>
          <OfflinePage />
        </Suspense>
      </Route>
      <Route path="/self-test">
        <Suspense>
          <SelfTestPage />
        </Suspense>
      </Route>
      <Route path="/accessibility">
        <Suspense>
          <ManualPage />
        </Suspense>
      </Route>
      <Route path="/manual/*?">
        <Suspense>
          <ManualPage />
        </Suspense>
      </Route>
      <Route>
        <NotFound />
      </Route>
    </Switch>
  )
}
