import { Compass } from 'lucide-react'
import { Message } from './Message.tsx'

export function NotFound({ what = 'This page' }: { what?: string }) {
  return (
    <Message title={`${what} was not found`} icon={<Compass />}>
      The address may be mistyped, or belong to another version of the course. Your work is safe.
    </Message>
  )
}
