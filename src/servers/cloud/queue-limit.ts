import { formatThousands, SERVER_LIMITS } from '../../contract/limits.ts'

export const QUEUES_FULL = `New messages are refused: the queues of a server hold ${formatThousands(SERVER_LIMITS.queuedMessages)} messages in a lab, with ${formatThousands(SERVER_LIMITS.queuedCharacters)} characters in all. Let a consumer delete them, or send fewer.`

/** Whether queues that hold so much can take a further message. */
export const hasRoomFor = ({ messages, characters }: { messages: number; characters: number }, body: string): boolean =>
  messages < SERVER_LIMITS.queuedMessages && characters + body.length <= SERVER_LIMITS.queuedCharacters
