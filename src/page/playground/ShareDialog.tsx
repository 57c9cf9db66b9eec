import { Code, Link2 } from 'lucide-react'
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { extractCommands } from '../../contract/extract-commands.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { canShare, useLessonStores } from '../lab/index.ts'
import { tryCopy } from '../shared/clipboard.ts'
import type { OpenProject } from './stores/types.ts'
import type { Secret } from '../shared/secrets/stores/redaction.ts'
import { SecretsChoice } from '../shared/secrets/SecretList.tsx'
import { useCommand } from '../workbench/commands/use-command.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { buildShareUrl } from '../workbench/share/share-url.ts'
import { embedCode } from './embed-code.ts'
import styles from './ShareDialog.module.css'

type Made = { link: string } | { problem: string } | null

/** [PG3] Offers a link to the project, with or without its run, and the HTML that embeds it. */
export default function ShareDialog({ project, onClose }: { project: OpenProject; onClose(): void }) {
  const stores = useLessonStores()
  const command = useCommand()
  // A run in which nothing was done is no different from a new one.
  const [hasRun] = useState(() => {
    const run = stores.run.getState()
    return canShare(run, stores.ui.getState()) && extractCommands(run.events).length > 0
  })
  const [withRun, setWithRun] = useState(hasRun)
  const [withSecrets, setWithSecrets] = useState(false)
  const [secrets, setSecrets] = useState<Secret[]>([])
  const [made, setMade] = useState<Made>(null)
  useEffect(() => {
    let left = false
    setMade(null)
    const options = { withSecrets, onSecrets: (found: Secret[]) => left || setSecrets(found) }
    void (withRun ? stores.share(options) : project.shareFiles(options))
      .then(
        (path): Made => ({ link: buildShareUrl(path) }),
        (error: unknown): Made => ({ problem: getErrorMessage(error) }),
      )
      .then((next) => {
        if (!left) setMade(next)
      })
    return () => {
      left = true
    }
  }, [stores, project, withRun, withSecrets])

  // A run may have further secrets, which the user has not seen in the list yet.
  const chooseRun = (isWanted: boolean) => {
    setWithRun(isWanted)
    setWithSecrets(false)
  }
  const link = made !== null && 'link' in made ? made.link : ''
  return (
    <Dialog title="Share this project" size="md" isOpen onClose={onClose}>
      <div className={styles.body}>
        <p>
          Anyone with the link can run the project and fork it. The link itself contains all the files, so nothing is
          uploaded, and your later edits are not shared.
        </p>
        {hasRun && (
          <label className={styles.choice}>
            <input type="checkbox" checked={withRun} onChange={(event) => chooseRun(event.target.checked)} />
            Replay my requests, faults, commands and edits, up to the moment shown
          </label>
        )}
        <SecretsChoice secrets={secrets} isIncluded={withSecrets} onChange={setWithSecrets} />
        {made !== null && 'problem' in made ? (
          <div className={styles.problem} role="alert">
            <p>
              {made.problem}{' '}
              {withRun
                ? 'Try sharing without the replay.'
                : 'Send the project as a zip instead: the playground can import it. Or put it on GitHub, and link to it from there.'}
            </p>
            {!withRun && <Button onPress={() => command('download')}>Download the project</Button>}
          </div>
        ) : (
          <>
            <Copyable label="Link" action="Copy link" icon={<Link2 />} text={link} isMain />
            <Copyable
              label="HTML for a blog post"
              action="Copy HTML"
              icon={<Code />}
              text={link && embedCode(link, project.card.getState().name)}
            />
          </>
        )}
        {isLocal(location.hostname) && (
          <p className={styles.note}>
            This page is served from your own computer, so other people can open the link only if they run Faultline
            too. They must replace the part before the # with the address of their own page.
          </p>
        )}
      </div>
    </Dialog>
  )
}

const isLocal = (hostname: string): boolean => /^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname)

interface CopyableProps {
  label: string
  action: string
  icon: ReactNode
  /** '' while it is being made. */
  text: string
  isMain?: boolean
}

function Copyable({ label, action, icon, text, isMain = false }: CopyableProps) {
  const field = useRef<HTMLInputElement>(null)
  const [outcome, setOutcome] = useState({ of: '', words: '' })
  const copy = async () => {
    if (await tryCopy(text))
      return setOutcome({ of: text, words: `Copied, ${text.length.toLocaleString('en')} characters.` })
    field.current?.select()
    setOutcome({ of: text, words: 'Copying failed. The text is selected, so you can copy it yourself.' })
  }
  return (
    <div className={styles.copyable}>
      <label>
        {label}
        <input ref={field} readOnly value={text} onFocus={(event) => event.currentTarget.select()} />
      </label>
      <Button
        variant={isMain ? 'primary' : 'secondary'}
        icon={icon}
        isDisabled={text === ''}
        onPress={() => void copy()}
      >
        {action}
      </Button>
      <p className={styles.note} role="status">
        {outcome.of === text && outcome.words}
      </p>
    </div>
  )
}
