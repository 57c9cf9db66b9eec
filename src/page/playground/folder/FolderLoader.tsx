import { FolderOpen, FolderX } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import type { Folder } from '../../../contract/folder.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import type { LastFolder, FolderApp } from './stores/ports.ts'
import { Button } from '../../design/Button.tsx'
import { LessonSkeleton } from '../../workbench/LessonSkeleton.tsx'
import { Message } from '../../shared/Message.tsx'
import { Opened } from '../../workbench/Opened.tsx'
import { withManualLinks } from '../../design/manual-links.tsx'

/**
 * Opens a folder of the learner's machine: the one that `faultline open` serves, the last open one, or, with `choose`,
 * a new one.
 */
export function FolderLoader({ choose = false }: { choose?: boolean }) {
  const { folders } = useAppStores<FolderApp>()
  return folders.served === null || choose ? (
    <ChosenFolder anew={choose} />
  ) : (
    <OpenFolder title="Your folder" folder={folders.served} />
  )
}

function OpenFolder({ title, folder, choose }: { title: string; folder(): Promise<Folder>; choose?: () => void }) {
  const { openFolder } = useAppStores<FolderApp>()
  const open = useCallback(async () => openFolder(await folder()), [folder, openFolder])
  return (
    <Opened
      title={title}
      open={open}
      failed={(error, again) => (
        <Message
          title="The folder could not be opened"
          icon={<FolderX />}
          onRetry={again}
          action={
            choose && (
              <Button variant="primary" onPress={choose}>
                Choose another folder
              </Button>
            )
          }
        >
          {withManualLinks(error.message)}
        </Message>
      )}
    />
  )
}

type State =
  | { state: 'asking'; last: LastFolder | null }
  | { state: 'looking' }
  | { state: 'open'; name: string; folder(): Promise<Folder> }

const always = (folder: Folder) => () => Promise.resolve(folder)

function ChosenFolder({ anew }: { anew: boolean }) {
  const { folders } = useAppStores<FolderApp>()
  const [, navigate] = useLocation()
  const [now, setNow] = useState<State>({ state: 'looking' })
  const [problem, setProblem] = useState('')

  useEffect(() => {
    let left = false
    const look = async (): Promise<State> => {
      const last = await folders.last()
      const folder = !anew && last?.isAllowed ? await last.open() : null
      return folder === null ? { state: 'asking', last } : { state: 'open', name: folder.name, folder: always(folder) }
    }
    look()
      .catch((): State => ({ state: 'asking', last: null }))
      .then(
        (next) => {
          if (!left) setNow(next)
        },
        () => {},
      )
    return () => {
      left = true
    }
  }, [folders, anew])

  const { pick } = folders
  const choose = async (ask: () => Promise<Folder | null>) => {
    setProblem('')
    try {
      const folder = await ask()
      if (folder === null) {
        // Only refusing the browser's permission prompt shows a message; closing the dialog does not.
        if (ask !== pick)
          setProblem(
            'The browser did not let this page edit the folder. Try again, and allow access when the browser asks.',
          )
        return
      }
      // This folder is now the last open one, so its address works after a reload.
      if (anew) navigate('/folder')
      else setNow({ state: 'open', name: folder.name, folder: always(folder) })
    } catch (error) {
      setProblem(`The browser could not open the folder: ${getErrorMessage(error)}`)
    }
  }

  if (now.state === 'looking') return <LessonSkeleton title="Your folder" />
  if (now.state === 'open')
    return (
      <OpenFolder
        key={now.name}
        title={now.name}
        folder={now.folder}
        choose={() => setNow({ state: 'asking', last: null })}
      />
    )
  if (pick === null) {
    return (
      <Message title="This browser cannot open folders" icon={<FolderX />}>
        <p>Chrome, Edge and other Chromium browsers can. In any browser, this command serves a folder to the page:</p>
        <p>
          <code>npx faultline open FOLDER</code>
        </p>
      </Message>
    )
  }
  const { last } = now
  return (
    <Message
      title={last === null ? 'Work on a folder of your own' : `Open ${last.name} again?`}
      icon={<FolderOpen />}
      action={
        <>
          {last !== null && (
            <Button variant="primary" onPress={() => void choose(last.open)}>
              Open {last.name}
            </Button>
          )}
          <Button variant="primary" onPress={() => void choose(pick)}>
            {last === null ? 'Choose a folder' : 'Choose another folder'}
          </Button>
        </>
      }
    >
      <p>
        A folder with a compose.yaml and its services runs here like a lesson’s lab. Your edits are saved to the folder,
        and changes from other editors appear here. Nothing leaves your computer.
      </p>
      {problem !== '' && <p role="alert">{problem}</p>}
    </Message>
  )
}
