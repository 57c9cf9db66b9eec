import { useCallback, useState } from 'react'
import { Link } from 'wouter'
import type { Provider } from '../../../contract/school-accounts.ts'
import { useLoaded } from '../../shared/use-loaded.ts'
import { Problem, SchoolPage } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import { getPendingLogin, finishLogin } from './provider-login.ts'

/** What people call the college's sign-in; undefined if the school has none. */
export const useProviderName = (): string | undefined =>
  useResource<Pick<Provider, 'name'> | null>('/api/oidc').data?.name

/** [SC71] Where the browser comes back from the provider. */
export function ProviderReturnPage({ response }: { response: string }) {
  const school = useSchool()
  const [login] = useState(getPendingLogin)
  const { problem } = useLoaded(useCallback(() => finishLogin(school, login, response), [school, login, response]))
  const code = login?.purpose.kind === 'sign-in' ? login.purpose.code : undefined
  const failure = login?.purpose.kind === 'link' ? 'Your sign-in was not linked' : 'You could not be signed in'
  return (
    <SchoolPage title={problem === '' ? 'Signing you in…' : failure}>
      <Problem text={problem} />
      {problem !== '' && (
        <Link href={code === undefined ? '/school' : `/school/join/${code}`}>
          Back to {code === undefined ? 'the school' : 'your invitation'}
        </Link>
      )}
    </SchoolPage>
  )
}
