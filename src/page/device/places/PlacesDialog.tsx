import { useId, useState, type ReactNode } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import { useLessonStores, useRun, type RuntimeChoice } from '../../lab/index.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button, InlineCode, plainToast } from '../../design/index.ts'
import { SelfTestLink } from '../self-test/SelfTestLink.tsx'
import { parseHostAddress } from './address.ts'
import { leaveHost } from './leave-host.ts'
import { OwnComputer } from './OwnComputer.tsx'
import styles from './PlacesDialog.module.css'
import { placeText, usePlace } from './use-place.ts'

type Kind = 'local' | 'webcontainer' | 'host'
const kindOf = (place: RuntimeChoice): Kind => (place === 'local' || place === 'webcontainer' ? place : 'host')

/** Shows where labs run and what each place needs, and lets the learner choose. */
export default function PlacesDialog({ onClose, onDownload }: { onClose(): void; onDownload(): void }) {
  const { settings, hostAddress, school, platform } = useAppStores()
  const { run, lesson } = useLessonStores()
  const failure = useRun((state) => state.failure)
  const now = kindOf(usePlace())
  const [kind, setKind] = useState<Kind>(now)
  const [typed, setTyped] = useState(() => settings.getState().hosts.at(-1) ?? '')
  const address = parseHostAddress(typed)

  const choose = () => {
    const { allowHost, setRuntime } = settings.getState()
    onClose()
    // If the page's address names a host, the page uses it, and there is nothing to change.
    if (hostAddress !== null && kind === 'host') return
    if (kind === 'host') allowHost(address!)
    setRuntime(kind)
    if (hostAddress !== null) return leaveHost()
    run.setState({ fallback: null })
    plainToast(`Labs run ${placeText(kind === 'host' ? address! : kind)} from the next run.`)
    // Reports at once if the place is unavailable.
    void run.getState().warm()
  }
  const option = { chosen: kind, now, onChoose: setKind }
  return (
    <Dialog
      title="Where labs run"
      isOpen
      onClose={onClose}
      size="md"
      actions={
        <Button
          variant="primary"
          isDisabled={kind === 'host' && hostAddress === null && address === null}
          onPress={choose}
        >
          {kind === 'local' ? 'Run labs here' : 'Run labs there'}
        </Button>
      }
    >
      <fieldset className={styles.places}>
        <legend className="visually-hidden">Where labs run</legend>
        <Option {...option} kind="local" title="In this page">
          {failure?.isBrowser === true ? (
            <>
              This browser cannot run labs in the page. <InlineCode text={failure.detail} />
            </>
          ) : (
            `Needs nothing: no network, no account, no installation. Your code ${(school ?? platform) ? 'runs' : 'stays'} in this tab.`
          )}
        </Option>
        <Option {...option} kind="webcontainer" title="In a WebContainer">
          Not yet tested against the real service. Node.js in your browser, provided by StackBlitz under the terms of
          stackblitz.com. It needs a network, and copies at least 75 MB at each start. A published site is likely to
          need an API key, and commercial use needs a licence.
          {lesson.runtime === 'webcontainer' && ' The lesson asks for this option.'}
        </Option>
        <Option {...option} kind="host" title="On your computer">
          Real ports for curl, your browser and other tools. It needs Node.js 26 or later and a copy of Faultline.
        </Option>
      </fieldset>
      {kind === 'host' && (
        <OwnComputer
          typed={typed}
          onType={setTyped}
          isWrong={typed.trim() !== '' && address === null}
          onDownload={onDownload}
        />
      )}
      <p className={styles.test}>
        Not sure what works here? <SelfTestLink />
      </p>
    </Dialog>
  )
}

interface OptionProps {
  kind: Kind
  chosen: Kind
  now: Kind
  title: string
  onChoose(kind: Kind): void
  children: ReactNode
}

function Option({ kind, chosen, now, title, onChoose, children }: OptionProps) {
  const id = useId()
  const fallback = useRun((run) => run.fallback)
  return (
    <div className={styles.place}>
      <input
        type="radio"
        name="place"
        id={id}
        aria-describedby={`${id}-needs`}
        checked={kind === chosen}
        autoFocus={kind === now}
        onChange={() => onChoose(kind)}
      />
      <label htmlFor={id}>
        {title}
        {kind === now && <span className={styles.now}> (chosen)</span>}
      </label>
      <div id={`${id}-needs`} className={styles.needs}>
        <p>{children}</p>
        {kind === now && fallback !== null && (
          <p>
            <strong>Unavailable, so labs run in this page:</strong> <InlineCode text={fallback.detail} />{' '}
            <InlineCode text={fallback.help} />
          </p>
        )}
      </div>
    </div>
  )
}
