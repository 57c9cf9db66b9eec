import { Suspense } from 'react'
import { Route, Switch, useLocation } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import { DeletedAccountsPage } from './account/DeletedAccountsPage.tsx'
import { ProviderPage } from './account/ProviderPage.tsx'
import { ProviderReturnPage } from './account/ProviderSignIn.tsx'
import { Certificates } from './certificates/Certificates.tsx'
import { HomePage } from './HomePage.tsx'
import { JoinPage } from './JoinPage.tsx'
import { ArrivalPage } from './learner/ArrivalPage.tsx'
import { GradesPage } from './learner/GradesPage.tsx'
import { DeletedPage } from './learner/YourData.tsx'
import { LaunchPage, LoginPage } from './lti/LaunchPages.tsx'
import { PlatformsPage } from './lti/PlatformsPage.tsx'
import { SchoolPage } from './parts.tsx'
import { SignInPage } from './SignIn.tsx'
import { ReplayPage } from './teach/ReplayPage.tsx'
import { TeachPage } from './teach/TeachPage.tsx'
import { useAccount } from './use-school.ts'
import { renewableLazy } from '../design/renewable-lazy.tsx'

/** These bring the labs with them. */
const DefencePage = renewableLazy(() => import('./defences/DefencePage.tsx'))
const AppealPage = renewableLazy(() => import('./defences/AppealPage.tsx'))

/** The pages under /school. A static site has none. */
export default function SchoolPages() {
  return useAppStores().school === null ? <NotFound /> : <Pages />
}

function Pages() {
  const account = useAccount()
  const [location] = useLocation()
  return (
    <Switch>
      <Route path="/school/new-tab" component={ArrivalPage} />
      <Route path="/school/join/:code">{({ code }) => <JoinPage key={code} code={code} />}</Route>
      <Route path="/school/lti/login/:request?">{({ request = '' }) => <LoginPage request={request} />}</Route>
      <Route path="/school/lti/launch/:state/:receipt">{(params) => <LaunchPage {...params} />}</Route>
      <Route path="/school/oidc/:response?">{({ response = '' }) => <ProviderReturnPage response={response} />}</Route>
      {account === null && <Route path="/school/deleted" component={DeletedPage} />}
      {account === null && (
        <Route>
          <SignInPage then={location} />
        </Route>
      )}
      <Route path="/school">{account && <HomePage account={account} />}</Route>
      <Route path="/school/platforms" component={PlatformsPage} />
      <Route path="/school/provider" component={ProviderPage} />
      <Route path="/school/deleted-accounts" component={DeletedAccountsPage} />
      <Route path="/school/grades/:id">{({ id }) => <GradesPage key={id} classId={id} />}</Route>
      <Route path="/school/teach/:id/:tab?">{({ id, tab }) => <TeachPage key={id} classId={id} tab={tab} />}</Route>
      <Route path="/school/teach/:id/replay/:user/:part/:name/:work">
        {({ id, user, part, name, work }) => (
          <ReplayPage key={location} classId={id} user={user} lesson={`${part}/${name}`} work={work} />
        )}
      </Route>
      <Route path="/school/defence/:id/:part/:name/:sitting?">
        {({ id, part, name, sitting }) => (
          <Suspense key={location} fallback={<LessonSkeleton title="Defence" />}>
            {sitting === undefined ? (
              <DefencePage classId={id} lesson={`${part}/${name}`} />
            ) : (
              <AppealPage classId={id} lesson={`${part}/${name}`} sitting={sitting} />
            )}
          </Suspense>
        )}
      </Route>
      <Route path="/school/certificates/:id">
        {({ id }) => (
          <SchoolPage title="Your certificates">
            <Certificates key={id} classId={id} />
          </SchoolPage>
        )}
      </Route>
      <Route>
        <NotFound />
      </Route>
    </Switch>
  )
}
