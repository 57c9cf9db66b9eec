import { useCallback } from 'react'
import type { ActivityLaunch, LaunchResult, Login } from '../../../contract/school-lti.ts'
import { tryWebStorage } from '../../shared/stores/storage/storage.ts'
import { useLoaded } from '../../shared/use-loaded.ts'
import { Button } from '../../design/index.ts'
import { Problem, SchoolPage } from '../parts.tsx'
import { useSchool } from '../use-school.ts'
import { ChooseLessons } from './ChooseLessons.tsx'
import styles from './lti.module.css'

const keyOf = (state: string): string => `faultline:lti-proof:${state}`

const SigningIn = ({ problem }: { problem: string }) => (
  <SchoolPage title={problem === '' ? 'Signing you in…' : 'You could not be signed in'}>
    <Problem text={problem} />
  </SchoolPage>
)

/** [SC47] Where a learning platform sends the browser first. */
export function LoginPage({ request }: { request: string }) {
  if (tryWebStorage(() => true)) return <BeginLogin request={request} />
  return (
    <SchoolPage title="Continue in a new tab">
      <p>Your browser does not let the course store your work inside another site’s page.</p>
      <a href={location.href} target="_blank" rel="noreferrer">
        Open the course in a new tab
      </a>
    </SchoolPage>
  )
}

function BeginLogin({ request }: { request: string }) {
  const school = useSchool()
  const begin = useCallback(async () => {
    const { url, state, proof } = await school.request<Login>('POST', '/api/lti/logins', { request })
    sessionStorage.setItem(keyOf(state), proof)
    location.replace(url)
  }, [school, request])
  return <SigningIn problem={useLoaded(begin).problem} />
}

/** [SC41] Where the browser arrives once the platform has said who the user is. */
export function LaunchPage({ state, receipt }: { state: string; receipt: string }) {
  const school = useSchool()
  const finish = useCallback(async () => {
    const proof = tryWebStorage(() => sessionStorage.getItem(keyOf(state))) ?? ''
    tryWebStorage(() => sessionStorage.removeItem(keyOf(state)))
    const launched = await school.request<LaunchResult>('POST', '/api/lti/launches', { state, receipt, proof })
    if ('choice' in launched) return launched
    school.keep(launched.session)
    if (launched.classId !== undefined) school.chooseClass(launched.classId)
    if (launched.notice !== undefined) return launched
    school.restartAt(launched.path)
    return undefined
  }, [school, state, receipt])
  const { data: launched, problem } = useLoaded(finish)
  if (launched === undefined) return <SigningIn problem={problem} />
  return 'choice' in launched ? <ChooseLessons choice={launched.choice} /> : <CopiedCourse entered={launched} />
}

/** [SC82] */
function CopiedCourse({ entered: { notice, classId, path } }: { entered: ActivityLaunch }) {
  const school = useSchool()
  return (
    <SchoolPage title="Check this class’s dates">
      <p>{notice}</p>
      <div className={styles.row}>
        <Button variant="primary" onPress={() => school.restartAt(`/school/teach/${classId}/dates`)}>
          Check the dates
        </Button>
        <Button onPress={() => school.restartAt(path)}>Continue to the activity</Button>
      </div>
    </SchoolPage>
  )
}
