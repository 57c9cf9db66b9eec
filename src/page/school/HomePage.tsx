import { Link, useLocation } from 'wouter'
import { mayCreateClasses, type Account } from '../../contract/school.ts'
import { Fields, Tick } from './account/fields.tsx'
import { SigningIn } from './account/SigningIn.tsx'
import { SignOut } from './account/SignOut.tsx'
import { FormerCertificates } from './certificates/Certificates.tsx'
import { YourData } from './learner/YourData.tsx'
import { Field, Form, SchoolPage, Section } from './parts.tsx'
import { useActiveClasses, useSchool } from './use-school.ts'

/** The page of somebody who is signed in. */
export function HomePage({ account }: { account: Account }) {
  return (
    <SchoolPage title={account.name}>
      <Classes account={account} />
      <ArchivedClasses account={account} />
      <FormerCertificates />
      {account.isOwner && <Administration />}
      <SignOut />
      <SigningIn />
      <YourData account={account} />
    </SchoolPage>
  )
}

const ClassLinks = ({ classes }: Pick<Account, 'classes'>) =>
  classes.map(({ id, name, role }) => (
    <p key={id}>
      <Link href={`/school/${role === 'learner' ? 'grades' : 'teach'}/${id}`}>{name}</Link>
    </p>
  ))

/** [SC125] */
function ArchivedClasses({ account }: { account: Account }) {
  const classes = account.classes.filter(({ isArchived }) => isArchived)
  return classes.length === 0 ? null : (
    <Section title="Archived classes">
      <ClassLinks classes={classes} />
    </Section>
  )
}

function Classes({ account }: { account: Account }) {
  const { classes: all, isOwner } = account
  const classes = useActiveClasses()
  const school = useSchool()
  const [, goTo] = useLocation()
  const create = async ({ name, holdsCertificate }: Record<string, string>) => {
    const settings = { name, holdsCertificate: holdsCertificate !== undefined }
    const { id } = await school.request<{ id: string }>('POST', '/api/classes', settings)
    await school.refresh()
    goTo(`/school/teach/${id}`)
  }
  return (
    <Section title="Your classes">
      {all.length === 0 && <p>{isOwner ? 'The school has no classes yet.' : 'You are not in a class.'}</p>}
      {all.length > 0 && classes.length === 0 && <p>All your classes are archived.</p>}
      <ClassLinks classes={classes} />
      {mayCreateClasses(account) && (
        <Form button="Create the class" isPrimary={classes.length === 0} onSubmit={create}>
          <Fields>
            <Field label="Name of a new class" name="name" required />
            <Tick
              name="holdsCertificate"
              label="Hold back the course’s certificate"
              hint="Learners can request the certificate once an instructor releases it."
              defaultChecked
            />
          </Fields>
        </Form>
      )}
    </Section>
  )
}

const Administration = () => (
  <Section title="Running the school">
    <p>
      <Link href="/school/platforms">Connect a learning platform</Link>
    </p>
    <p>
      <Link href="/school/provider">Connect your college’s sign-in</Link>
    </p>
    <p>
      <Link href="/school/deleted-accounts">Deleted accounts</Link>
    </p>
  </Section>
)
