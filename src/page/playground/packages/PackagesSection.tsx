import { Fragment, Suspense, useId, useState, type FormEvent } from 'react'
import { useStore } from 'zustand/react'
import type { ListedPackage } from '../../../contract/packages.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { canEdit, useLessonStores, useWorkspace } from '../../lab/index.ts'
import type { PackagesStore, PackageStores } from './stores/packages.ts'
import { Button, InlineCode } from '../../design/index.ts'
import { lazyDialog } from '../../design/lazy.tsx'
import styles from './Packages.module.css'

const AvailableDialog = lazyDialog(() => import('./AvailableDialog.tsx'))

/** The Python packages of each service of a project, and a field that adds one. */
export function PackagesSection() {
  const { packages } = useLessonStores<PackageStores>()
  return packages === undefined ? null : <Section packages={packages} />
}

function Section({ packages }: { packages: PackagesStore }) {
  const services = useStore(packages, (state) => state.report?.services) ?? []
  const [isListing, setListing] = useState(false)
  const heading = useId()
  return (
    <section className={styles.section} aria-labelledby={heading}>
      <header>
        <h2 id={heading}>Packages</h2>
        <Button size="sm" variant="quiet" onPress={() => setListing(true)}>
          Available packages…
        </Button>
      </header>
      {services.length > 0 && (
        <>
          <div className={styles.services} role="group" aria-label="Packages of each service" tabIndex={0}>
            {services.map(({ name, packages: listed }) => (
              <div key={name}>
                <b>{name}:</b> {listed.length === 0 && 'none listed'}
                {listed.map((one, i) => (
                  <Fragment key={one.name}>
                    {i > 0 && ', '}
                    <Listed listed={one} onAsk={() => void packages.getState().ask()} />
                  </Fragment>
                ))}
              </div>
            ))}
          </div>
          <AddPackage packages={packages} services={services.map(({ name }) => name)} />
        </>
      )}
      {isListing && (
        <Suspense>
          <AvailableDialog packages={packages} onClose={() => setListing(false)} />
        </Suspense>
      )}
    </section>
  )
}

function Listed({ listed: { name, version, state }, onAsk }: { listed: ListedPackage; onAsk(): void }) {
  if (state === 'built in') return name
  if (state === 'installed') return `${name} ${version}`
  if (state === 'skipped') return `${name} (not needed here)`
  return (
    <button type="button" className={styles.lacking} onClick={onAsk}>
      {name} ({state})
    </button>
  )
}

function AddPackage({ packages, services }: { packages: PackagesStore; services: readonly string[] }) {
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const [text, setText] = useState('')
  const [chosen, setChosen] = useState('')
  const [problem, setProblem] = useState('')
  const problemId = useId()
  const service = services.includes(chosen) ? chosen : services[0]!
  const submit = (event: FormEvent) => {
    event.preventDefault()
    setProblem('')
    packages
      .getState()
      .add(service, text)
      .then(
        () => setText(''),
        (error: unknown) => setProblem(getErrorMessage(error)),
      )
  }
  if (!isEditable) return null
  return (
    <form className={styles.form} onSubmit={submit}>
      <input
        className={styles.field}
        aria-label="Add a package"
        placeholder="Add a package"
        aria-invalid={problem !== ''}
        aria-describedby={problem === '' ? undefined : problemId}
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      {services.length > 1 && (
        <select
          className={styles.field}
          aria-label="Service to add the package to"
          value={service}
          onChange={(event) => setChosen(event.target.value)}
        >
          {services.map((name) => (
            <option key={name} value={name}>
              to {name}
            </option>
          ))}
        </select>
      )}
      <Button type="submit" aria-label="Add package">
        Add
      </Button>
      {problem !== '' && (
        <div id={problemId} className={styles.problem} role="alert">
          <InlineCode text={problem} />
        </div>
      )}
    </form>
  )
}
