import { Suspense, useState, type ComponentType } from 'react'
import { Route, Switch } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import { renewableLazy } from '../design/renewable-lazy.tsx'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import { lazyPart } from '../design/lazy.tsx'
import type { PageStores } from './stores/stores.ts'

export interface ComposedStores extends PageStores {
  /** Loads the pages that write lessons and open other people's. */
  authoring?: () => Promise<{ default: ComponentType }>
}

const around = () => import('./around.ts')
const FolderLoader = renewableLazy(async () => ({ default: (await around()).FolderLoader }))
const GlossaryPage = renewableLazy(async () => ({ default: (await around()).GlossaryPage }))
const HostLoader = renewableLazy(async () => ({ default: (await around()).HostLoader }))
const PartPage = renewableLazy(async () => ({ default: (await around()).PartPage }))
const PartReview = renewableLazy(async () => ({ default: (await around()).PartReview }))
const ProgressPage = renewableLazy(async () => ({ default: (await around()).ProgressPage }))
const RecordPage = renewableLazy(async () => ({ default: (await around()).RecordPage }))
const DefencePage = renewableLazy(() => import('../practice/defence/DefencePage.tsx'))
const IncidentPage = renewableLazy(() => import('../incidents/IncidentPage.tsx'))
const PostMortemPage = renewableLazy(() => import('../incidents/PostMortemPage.tsx'))
const TodayPage = renewableLazy(() => import('../incidents/TodayPage.tsx'))
const SittingLoader = renewableLazy(async () => ({
  default: (await import('../sittings/SittingLoader.tsx')).SittingLoader,
}))
const ManualPage = renewableLazy(() => import('../course/manual/ManualPage.tsx'))
const OfflinePage = renewableLazy(() => import('../device/offline/OfflinePage.tsx'))
const PuzzlePages = renewableLazy(() => import('../practice/puzzles/PuzzlePages.tsx'))
const ReviewPage = renewableLazy(() => import('../practice/daily/ReviewPage.tsx'))
const SchoolPages = renewableLazy(() => import('../school/SchoolPages.tsx'))
const SelfTestPage = renewableLazy(() => import('../device/self-test/SelfTestPage.tsx'))
const CertificatePage = renewableLazy(() => import('../certificates/CertificatePage.tsx'))
const VerifyPage = renewableLazy(() => import('../certificates/VerifyPage.tsx'))
const PlaygroundHome = renewableLazy(() => import('../playground/PlaygroundHome.tsx'))
const BackupLine = lazyPart(() => import('../device/backup/BackupLine.tsx'))
const GitHubLink = renewableLazy(() => import('../playground/import/GitHubLink.tsx'))

/** The addresses that lead to neither the first page, a lesson nor a project. Their list alone would slow those down. */
export default function OtherPages() {
  const { authoring } = useAppStores<ComposedStores>()
  const [Authoring] = useState(() => renewableLazy(authoring!))
  return (
    <Suspense>
      <Switch>
        <Route path="/host">
          <HostLoader />
        </Route>
        <Route path="/folder">
          <FolderLoader key="last" />
        </Route>
        <Route path="/folder/choose">
          <FolderLoader key="choose" choose />
        </Route>
        <Route path="/playground">
          <PlaygroundHome>
            <BackupLine />
          </PlaygroundHome>
        </Route>
        <Route path="/playground/github/*">{(params) => <GitHubLink key={params['*']} path={params['*']} />}</Route>
        <Route path="/part/:part">{({ part }) => <PartPage part={part} />}</Route>
        <Route path="/part/:part/review">{({ part }) => <PartReview key={part} part={part} />}</Route>
        <Route path="/review">
          <ReviewPage />
        </Route>
        <Route path="/defend/*">{(params) => <DefencePage id={params['*']} />}</Route>
        <Route path="/sitting/:part/:name/:how?">
          {({ part, name, how }) => (
            <SittingLoader key={`${part}/${name}`} id={`${part}/${name}`} isNew={how === 'new'} />
          )}
        </Route>
        <Route path="/today">
          <TodayPage />
        </Route>
        <Route path="/today/drill">
          <SittingLoader key="today" />
        </Route>
        <Route path="/incident/*">{(params) => <IncidentPage key={params['*']} id={params['*']} />}</Route>
        <Route path="/post-mortem/:id">{({ id }) => <PostMortemPage key={id} id={id} />}</Route>
        <Route path="/puzzles/:id?/:moves?">{(params) => <PuzzlePages {...params} />}</Route>
        <Route path="/progress">
          <ProgressPage />
        </Route>
        <Route path="/record/:part">{({ part }) => <RecordPage part={part} />}</Route>
        <Route path="/certificate/*?">{(params) => <CertificatePage chosen={params['*']} />}</Route>
        <Route path="/verify/*?">{(params) => <VerifyPage key={params['*']} given={params['*']} />}</Route>
        <Route path="/glossary/*?">
          <GlossaryPage />
        </Route>
        <Route path="/school/*?">
          <SchoolPages />
        </Route>
        <Route path={/^\/(write|shared)(\/|$)/}>
          <Suspense fallback={<LessonSkeleton title="Lesson" />}>
            <Authoring />
          </Suspense>
        </Route>
        <Route path="/offline">
          <OfflinePage />
        </Route>
        <Route path="/self-test">
          <SelfTestPage />
        </Route>
        <Route path="/accessibility">
          <ManualPage />
        </Route>
        <Route path="/manual/*?">
          <ManualPage />
        </Route>
        <Route>
          <NotFound />
        </Route>
      </Switch>
    </Suspense>
  )
}
