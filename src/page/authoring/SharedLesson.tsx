import { FileUp } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { folderToDraft } from '../../authoring/editing/draft.ts'
import { withSolutionToWrite } from '../../authoring/sharing/for-learners.ts'
import { readLessonLink } from '../../authoring/sharing/link.ts'
import { findLessonFolders } from '../../authoring/sharing/import-export-folder.ts'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { Button, toast } from '../design/index.ts'
import { Message } from '../shared/Message.tsx'
import type { Authoring } from './stores/authoring.ts'
import { missingLessonError, readUpload } from './stores/read-upload.ts'
import { AsLearner } from './AsLearner.tsx'
import { useAuthoring } from './context.ts'
import { FilePicker } from './FilePicker.tsx'
import { NotOpened } from './NotOpened.tsx'

async function lessonIn(picked: File[], { listUpload }: Authoring): Promise<LessonFolder> {
  const upload = await listUpload(picked)
  const [place, ...others] = findLessonFolders(upload.entries.map(({ path }) => path))
  if (place === undefined) throw missingLessonError(upload)
  if (others.length > 0) throw new Error(`${upload.origin} has several lessons. Ask for a file with only one.`)
  return readUpload(upload, place)
}

/** [AU11] Somebody else's lesson, from a link or else from a file. */
export default function SharedLesson({ link }: { link: string | undefined }) {
  const authoring = useAuthoring()
  const [, navigate] = useLocation()
  const [picked, setPicked] = useState<{ files: File[]; count: number } | null>(null)
  const folder = useMemo(
    () => (picked ? () => lessonIn(picked.files, authoring) : link ? async () => readLessonLink(link) : null),
    [picked, link, authoring],
  )
  const picker = (
    <FilePicker
      accept=".zip"
      variant="primary"
      onPick={(files) => setPicked({ files, count: (picked?.count ?? 0) + 1 })}
    >
      Choose a lesson’s file
    </FilePicker>
  )
  if (folder === null)
    return (
      <Message title="Open a shared lesson" icon={<FileUp />} action={picker}>
        <p>
          Choose the zip that its author sent you. If you have worked on it in this browser, your files are still there.
        </p>
      </Message>
    )
  const copy = async () =>
    navigate(`/write/${await authoring.create(folderToDraft(withSolutionToWrite(await folder())))}`)
  return (
    <AsLearner
      key={picked?.count}
      folder={folder}
      about={
        <>
          <strong>This is someone else’s lesson.</strong> It is not part of this course, nobody here has reviewed it,
          and it does not count towards a certificate.
        </>
      }
      actions={
        <Button
          size="sm"
          variant="quiet"
          onPress={() => void copy().catch((error: unknown) => toast(getErrorMessage(error), 'failed'))}
        >
          Edit a copy
        </Button>
      }
      failed={(error) => (
        <NotOpened
          title="This lesson cannot be opened"
          error={error}
          action={link ? undefined : picker}
          other={<Link href="/">All lessons</Link>}
        />
      )}
    />
  )
}
