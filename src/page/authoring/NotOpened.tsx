import { FileX } from 'lucide-react'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { InlineCode } from '../design/index.ts'
import { Message } from '../shared/Message.tsx'

interface NotOpenedProps {
  title: string
  error: Error
  action?: ReactNode
  other?: ReactNode
}

/** Says why a draft or a lesson could not be opened. */
export function NotOpened({ title, error, action, other = <Link href="/write">Your drafts</Link> }: NotOpenedProps) {
  const lines = [...error.message.split('\n'), ...('help' in error ? [String(error.help)] : [])]
  return (
    <Message title={title} icon={<FileX />} action={action} other={other}>
      {lines.map((line, i) => (
        <p key={i}>
          <InlineCode text={line} />
        </p>
      ))}
    </Message>
  )
}
