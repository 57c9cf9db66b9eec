import { Fragment, lazy, Suspense, useEffect, useState, type ComponentType, type ReactNode } from 'react'
import { Route, Router, Switch } from 'wouter'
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

/** Neither the first page nor a lesson needs these. */
const around = () => import('./pages/around.ts')
const FolderLoader = lazy(async () => ({ default: (await around()).FolderLoader }))
const GlossaryPage = lazy(async () => ({ default: (await around()).GlossaryPage }))
const HostLoader = lazy(async () => ({ default: (await around()).HostLoader }))
const HostQuestion = lazy(async () => ({ default: (await around()).HostQuestion }))
const LinkLoader = lazy(async () => ({ default: (await around()).LinkLoader }))
const PartPage = lazy(async () => ({ default: (await around()).PartPage }))
const PartReview = lazy(async () => ({ default: (await around()).PartReview }))
const ProgressPage = lazy(async () => ({ default: (await around()).ProgressPage }))
const RecordPage = lazy(async () => ({ default: (await around()).RecordPage }))
const DefencePage = lazy(() => import('./defence/DefencePage.tsx'))
const ManualPage = lazy(() => import('./manual/ManualPage.tsx'))
const OfflinePage = lazy(() => import('./offline/OfflinePage.tsx'))
const PuzzlePages = lazy(() => import('./puzzles/PuzzlePages.tsx'))
const ReviewPage = lazy(() => import('./daily/ReviewPage.tsx'))
const SchoolPages = lazy(() => import('./school/SchoolPages.tsx'))
const SelfTestPage = lazy(() => import('./self-test/SelfTestPage.tsx'))
const CertificatePage = lazy(() => import('./certificate/CertificatePage.tsx'))
const VerifyPage = lazy(() => import('./certificate/VerifyPage.tsx'))
const PlaygroundHome = lazy(() => import('./playground/PlaygroundHome.tsx'))
const GitHubLink = lazy(() => import('./playground/import/GitHubLink.tsx'))
const ProjectLoader = lazy(() => import('./playground/ProjectLoader.tsx'))
const SittingLoader = lazy(async () => ({ default: (await import('./sitting/SittingLoader.tsx')).SittingLoader }))

/** What a school puts around every page. */
type Around = ComponentType<{ children: ReactNode }>

/** Routes live behind the hash, so that any static host serves them, also from a folder. */
export function App({ stores, Around = Fragment }: { stores: AppStores; Around?: Around | undefined }) {
  return (
    <AppStoresProvider stores={stores}>
      <Router hook={useHashLocation}>
        <Guard instead={(error) => <Broken error={error} />}>
          <TopBars />
          <Guard instead={(error) => <Broken error={error} />}>
            <Pages Around={Around} />
          </Guard>
        </Guard>
      </Router>
    </AppStoresProvider>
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
  const [Authoring] = useState(() => lazy(authoring!))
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
