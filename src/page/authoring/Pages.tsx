import { Suspense } from 'react'
import { Route, Switch } from 'wouter'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import type { Authoring } from './stores/authoring.ts'
import { AuthoringContext } from './context.ts'
import { renewableLazy } from '../design/renewable-lazy.tsx'

/** Whoever only takes a shared lesson loads none of the editor. */
const Home = renewableLazy(() => import('./Home.tsx'))
const DraftLoader = renewableLazy(() => import('./DraftLoader.tsx'))
const FromSchool = renewableLazy(() => import('./FromSchool.tsx'))
const Rehearsal = renewableLazy(() => import('./Rehearsal.tsx'))
const SharedLesson = renewableLazy(() => import('./SharedLesson.tsx'))

export function Pages({ authoring }: { authoring: Authoring }) {
  return (
    <AuthoringContext value={authoring}>
      <Suspense fallback={<LessonSkeleton title="Lesson" />}>
        <Switch>
          <Route path="/write">
            <Home />
          </Route>
          <Route path="/write/school/:classId/:part/:name">
            {({ classId, part, name }) => <FromSchool classId={classId} lesson={`${part}/${name}`} />}
          </Route>
          <Route path="/write/:id">{({ id }) => <DraftLoader key={id} id={id} />}</Route>
          <Route path="/write/:id/try">{({ id }) => <Rehearsal key={id} id={id} />}</Route>
          <Route path="/shared/*?">{(params) => <SharedLesson key={params['*']} link={params['*']} />}</Route>
          <Route>
            <NotFound />
          </Route>
        </Switch>
      </Suspense>
    </AuthoringContext>
  )
}
