import { ServerOff } from 'lucide-react'
import { useAppStores } from '../../shared/hooks.tsx'
import { InlineCode } from '../../design/InlineCode.tsx'
import { Message } from '../../shared/Message.tsx'
import { Opened } from '../../workbench/Opened.tsx'
import type { HostApp } from './stores/hosted-lab.ts'

/** Shows the lab that a host on this machine runs from its own folder. */
export function HostLoader() {
  const { host, openHosted } = useAppStores<HostApp>()
  if (openHosted === null) {
    return (
      <Message title="This page is not connected to a lab host" icon={<ServerOff />}>
        <p>Start a host with this command, and open the address that it prints:</p>
        <p>
          <code>npx faultline host FOLDER</code>
        </p>
      </Message>
    )
  }
  return (
    <Opened
      title={host ?? ''}
      open={openHosted}
      failed={(error, again) => (
        <Message title="The host’s lab cannot be shown" icon={<ServerOff />} onRetry={again}>
          <InlineCode text={error.message} />
        </Message>
      )}
    />
  )
}
