import { ServerCog } from 'lucide-react'
import { useAppStores } from '../../shared/hooks.tsx'
import { Button } from '../../design/Button.tsx'
import { leaveHost } from './leave-host.ts'
import { Message } from '../../shared/Message.tsx'

/**
 * Asks once for each address before anything connects to it, because a link can name any program that listens on this
 * computer.
 */
export function HostQuestion({ address }: { address: string }) {
  const { host, settings } = useAppStores()
  return (
    <Message
      title={`Run labs in the program at ${host}?`}
      icon={<ServerCog />}
      action={
        <Button variant="primary" onPress={() => settings.getState().allowHost(address)}>
          Run labs there
        </Button>
      }
      other={
        <Button variant="quiet" onPress={leaveHost}>
          Run labs in this page
        </Button>
      }
    >
      <p>
        This link connects the page to a program on your computer, which would receive the files of every lab that you
        run or check.
      </p>
      <p>
        Allow this only if you started the program yourself, for example with <code>npx faultline host</code>.
      </p>
    </Message>
  )
}
