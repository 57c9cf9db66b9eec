import { Suspense, useEffect, useRef, useState, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import { NOT_IN_COURSE, type Installation, type PackageProblem } from '../../../contract/packages.ts'
import { useLessonStores, useRun, useUi, isLive } from '../../lab/index.ts'
import type { PackagePrompt, PackagesStore, PackageStores } from './stores/packages.ts'
import { Button, InlineCode, plainToast } from '../../design/index.ts'
import { Notice } from '../../workbench/Notice.tsx'
import { lazyDialog } from '../../design/lazy.tsx'
import { isFocusFree } from '../../shared/keep-focus.ts'
import notices from '../../workbench/Notices.module.css'
import styles from './Packages.module.css'

const AvailableDialog = lazyDialog(() => import('./AvailableDialog.tsx'))
const listOf = (names: readonly string[]): string => new Intl.ListFormat('en-GB').format(names)

/** In a project, the question before a package is installed, and what came of it. In a lesson, why none can be. */
export default function PackageNotices({ children }: { children?: ReactNode }) {
  const { packages } = useLessonStores<PackageStores>()
  return packages === undefined ? (
    <NotInCourse>{children}</NotInCourse>
  ) : (
    <Prompt packages={packages}>{children}</Prompt>
  )
}

function NotInCourse({ children }: { children?: ReactNode }) {
  const notes = useRun((run) => run.began?.lab.notes)?.filter((note) => note.includes(NOT_IN_COURSE))
  return (
    <>
      <Notice meaning="degraded" title="A package is missing.">
        {notes?.join(' ')}
      </Notice>
      {children}
    </>
  )
}

function Prompt({ packages, children }: { packages: PackagesStore; children?: ReactNode }) {
  const prompt = useStore(packages, (state) => state.prompt)
  if (prompt === null) return children
  if (prompt.kind !== 'problems') return <Installer packages={packages} prompt={prompt} />
  return (
    <>
      <Problems problems={prompt.problems} onDismiss={packages.getState().dismiss} />
      {children}
    </>
  )
}

/** One notice for all steps, whose first button keeps the focus from the question to the end. */
function Installer({
  packages,
  prompt,
}: {
  packages: PackagesStore
  prompt: Exclude<PackagePrompt, { kind: 'problems' }>
}) {
  const { install, cancel, dismiss } = packages.getState()
  const isStartHeld = useStore(packages, (state) => state.isStartHeld)
  const live = useRun(isLive)
  const [isListing, setListing] = useState(false)
  const first = useFocusIf(prompt.kind === 'question' && prompt.isRequested)
  const begin = () => void install().then((done) => done && announce(done))
  const actions = (
    <div className={styles.actions}>
      {prompt.kind === 'installing' ? (
        <Button ref={first} size="sm" onPress={cancel}>
          Cancel
        </Button>
      ) : (
        <Button ref={first} size="sm" variant="primary" onPress={begin}>
          {prompt.kind === 'failed' ? 'Try again' : 'Install'}
        </Button>
      )}
      {prompt.kind === 'failed' && (
        <Button size="sm" onPress={() => setListing(true)}>
          Show available packages
        </Button>
      )}
      {prompt.kind !== 'installing' && (
        <Button size="sm" onPress={dismiss}>
          {isStartHeld ? 'Run without installing' : 'Not now'}
        </Button>
      )}
    </div>
  )
  if (prompt.kind === 'installing')
    return (
      <Notice title="Installing packages." actions={actions}>
        {prompt.step}
      </Notice>
    )
  if (prompt.kind === 'failed')
    return (
      <Notice meaning="failed" title={`${listOf(prompt.names)} could not be installed.`} actions={actions}>
        {prompt.reason} Built-in packages, and those that this browser has downloaded before, still work.
        {isListing && (
          <Suspense>
            <AvailableDialog packages={packages} onClose={() => setListing(false)} />
          </Suspense>
        )}
      </Notice>
    )
  const [them, their] = prompt.names.length === 1 ? ['it', 'its'] : ['them', 'their']
  return (
    <Notice title={`Install ${listOf(prompt.names)} from ${prompt.index}?`} actions={actions}>
      This page will download {them} and {their} dependencies
      {isStartHeld ? ', then start the lab' : live ? ', then restart the lab' : ''}. Until then, importing {them} fails
      with “No module named”, or loads the sandbox’s built-in version.
    </Notice>
  )
}

/** Moves the focus to a button, and back to where it was when the button disappears. */
function useFocusIf(isWanted: boolean) {
  const button = useRef<HTMLButtonElement>(null)
  const before = useRef<Element | null>(null)
  useEffect(() => {
    if (!isWanted) return
    before.current = document.activeElement
    button.current?.focus()
  }, [isWanted])
  useEffect(
    () => () => {
      if (isFocusFree() && before.current instanceof HTMLElement) before.current.focus()
    },
    [],
  )
  return button
}

function announce({ installed, isStored }: Installation): void {
  if (installed.length === 0) return
  const names = installed.map(({ name, version }) => `${name} ${version}`)
  const named = names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} more`] : names
  const warning = isStored ? '' : ' The browser could not store the download, so it is lost when this tab closes.'
  plainToast(`Installed ${listOf(named)}.${warning}`)
}

function Problems({ problems, onDismiss }: { problems: readonly PackageProblem[]; onDismiss(): void }) {
  const revealCode = useUi((ui) => ui.revealCode)
  return (
    <Notice
      meaning="degraded"
      title={problems.length === 1 ? 'A package is not available.' : 'Some packages are not available.'}
      actions={
        <Button size="sm" onPress={onDismiss}>
          Dismiss
        </Button>
      }
    >
      <ul className={notices.list}>
        {problems.map(({ file, line, message }) => (
          <li key={`${file}:${line}:${message}`}>
            <button type="button" className={`${notices.place} ${styles.place}`} onClick={() => revealCode(file, line)}>
              {file}:{line}
            </button>
            <InlineCode text={message} />
          </li>
        ))}
      </ul>
    </Notice>
  )
}
