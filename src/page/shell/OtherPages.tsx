import { Suspense, useState } from 'react'
import { Route, Switch } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import { renewableLazy } from '../design/renewable-lazy.tsx'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { NotFound } from '../shared/NotFound.tsx'

const around = () => import('./around.ts')
const FolderLoader = renewableLazy(async () => ({ default: (await around()).FolderLoader }))
const GlossaryPage = renewableLazy(async () => ({ default: (await around()).GlossaryPage }))
const HostLoader = renewableLazy(async () => ({ default: (await around()).HostLoader }))
const PartPage = renewableLazy(async () => ({ default: (await around()).PartPage }))
const PartReview = renewableLazy(async () => ({ default: (await around()).PartReview }))
const ProgressPage = renewableLazy(async () => ({ default: (await around()).ProgressPage }))
const RecordPage = renewableLazy(async () => ({ default: (await around()).RecordPage }))
const DefencePage = renewableLazy(() => import('../practice/defence/DefencePage.tsx'))
const ManualPage = renewableLazy(() => import('../course/manual/ManualPage.tsx'))
const OfflinePage = renewableLazy(() => import('../device/offline/OfflinePage.tsx'))
const PuzzlePages = renewableLazy(() => import('../practice/puzzles/PuzzlePages.tsx'))
const ReviewPage = renewableLazy(() => import('../practice/daily/ReviewPage.tsx'))
const SchoolPages = renewableLazy(() => import('../school/SchoolPages.tsx'))
const SelfTestPage = renewableLazy(() => import('../device/self-test/SelfTestPage.tsx'))
const CertificatePage = renewableLazy(() => import('../certificates/CertificatePage.tsx'))
const VerifyPage = renewableLazy(() => import('../certificates/VerifyPage.tsx'))
const PlaygroundHome = renewableLazy(() => import('../playground/PlaygroundHome.tsx'))
const GitHubLink = renewableLazy(() => import('../playground/import/GitHubLink.tsx'))

/** The addresses that lead to neither the first page nor a lab. Their list alone would slow both down. */
export default function OtherPages() {
  const { authoring } = useAppStores()
  const [Authoring] = useState(() => renewableLazy(authoring!))
  return (
    <Switch>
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
