import { useState } from 'react'
import type { Registration } from '../../../contract/school-lti.ts'
import { Button } from '../../design/index.ts'
import { Field, Form, Problem, SchoolPage, Section } from '../parts.tsx'
import { Confirm } from '../staff/Confirm.tsx'
import lists from '../staff/teach.module.css'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import styles from './lti.module.css'

const PATH = '/api/lti/platforms'
const OWN = { 'Tool URL and redirect URI': 'launch', 'Login URL': 'login', 'Keyset URL': 'keys' }
const FIELDS: Record<keyof Registration, string> = {
  site: 'Addresses of the platform, separated by spaces',
  issuer: 'Issuer (platform ID)',
  clientId: 'Client ID',
  deployments: 'Deployment IDs, separated by spaces',
  keysUrl: 'Public keyset URL',
  tokenUrl: 'Access token URL',
  authUrl: 'Authentication request URL',
  audience: 'Token audience, if the platform names one',
}

/** [SC40] Where the owner connects learning platforms. */
export function PlatformsPage() {
  const school = useSchool()
  const { data, problem, reload } = useResource<(Registration & { id: string })[]>(PATH)
  const [form, setForm] = useState<{ round: number; edited?: Registration }>({ round: 0 })
  const save = async (values: Record<string, string>) => {
    await school.request('POST', PATH, values)
    setForm({ round: form.round + 1 })
    reload()
  }
  return (
    <SchoolPage title="Learning platforms">
      <Problem text={problem} />
      {data !== undefined && (
        <>
          <p>Add the school to your platform as an LTI 1.3 tool, with these addresses:</p>
          {Object.entries(OWN).map(([label, path]) => (
            <p key={path}>
              {label}: <code className={lists.secret}>{`${location.origin}/lti/${path}`}</code>
            </p>
          ))}
          <Section title={form.edited ? 'Edit the registration' : 'Register a platform'}>
            <Form key={form.round} button="Save the platform" isPrimary onSubmit={save}>
              {(Object.keys(FIELDS) as (keyof Registration)[]).map((name) => (
                <Field
                  key={name}
                  label={FIELDS[name]}
                  name={name}
                  defaultValue={form.edited?.[name]}
                  autoFocus={name === 'site' && form.edited !== undefined}
                  required={name !== 'audience'}
                />
              ))}
              <p className={styles.end}>The platform will be able to create classes, and sign people in to them.</p>
            </Form>
          </Section>
          <Section title="Registered platforms">
            {data.length === 0 && <p>None yet.</p>}
            <ul className={lists.list}>
              {data.map((one) => (
                <li key={one.id}>
                  <div>
                    <b>{one.site}</b>
                    <p className={lists.soft}>Client ID {one.clientId}</p>
                  </div>
                  <Button size="sm" onPress={() => setForm({ round: form.round + 1, edited: one })}>
                    Edit
                  </Button>
                  <Confirm
                    opener="Remove"
                    title={`Remove ${one.site}?`}
                    button="Remove"
                    onConfirm={() => school.request('DELETE', `${PATH}/${one.id}`).then(reload)}
                  >
                    The platform will no longer sign people in or receive grades. Accounts and classes are kept.
                  </Confirm>
                </li>
              ))}
            </ul>
          </Section>
        </>
      )}
    </SchoolPage>
  )
}
