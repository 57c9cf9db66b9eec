import { FolderGit2, Unlink } from 'lucide-react'
import { Link } from 'wouter'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { gitHubPath, parseGitHubAddress, type GitHubAddress } from '../../../lib/github-address.ts'
import { Button } from '../../design/index.ts'
import { Message } from '../../shared/Message.tsx'
import { ImportDialog } from './ImportDialog.tsx'
import { useImport } from './use-import.ts'

const toPlayground = <Link href="/playground">Go to the playground</Link>

/** [PG12] The page behind an "Open in Faultline" button. `path` is what follows github.com/ in the address. */
export default function GitHubLink({ path }: { path: string }) {
  let address: GitHubAddress
  try {
    address = parseGitHubAddress(`github.com/${path}`)
  } catch (error) {
    return (
      <Message title="This link cannot be imported" icon={<Unlink />} other={toPlayground}>
        {getErrorMessage(error)}
      </Message>
    )
  }
  return <Question address={address} />
}

/** Anybody can write such a link, so nothing is fetched until the learner agrees. */
function Question({ address }: { address: GitHubAddress }) {
  const importing = useImport({ replace: true })
  const { owner, repo, refAndPath } = address
  return (
    <Message
      title={`Open ${owner}/${repo} in the playground?`}
      icon={<FolderGit2 />}
      action={
        <Button variant="primary" onPress={() => importing.start({ kind: 'github', address })}>
          Import and run
        </Button>
      }
      other={toPlayground}
    >
      <p>
        This copies{' '}
        <a href={`https://github.com/${gitHubPath(address)}`} target="_blank" rel="noreferrer">
          {escapeBidi([owner, repo, ...refAndPath].join('/'))}
        </a>{' '}
        from GitHub into a new project in this browser, and runs it.
      </p>
      <p>
        The code is someone else’s, and Faultline has not reviewed it. In the browser’s sandbox, it cannot reach the
        internet, your files or your other projects.
      </p>
      <ImportDialog importing={importing} />
    </Message>
  )
}
