import { tryDecodeUtf8 } from '../../../../contract/files.ts'
import { fromBase64, toBase64 } from '../../../../lib/base64.ts'
import type { FileEdits, LabEvent, RunLink, WorldCommand } from '../../stores/contract.ts'
import { isPublic, listKeyStores, listTexts, redactFiles } from './files.ts'
import { mentions } from './public-values.ts'
import { planRedaction, type Outgoing, type Secret } from './redaction.ts'

interface Change {
  files(files: FileEdits): FileEdits
  text(text: string, place: string): string
}

/** The hash of a log with secrets would let a reader test guesses at them. */
const NO_HASH = '0'.repeat(64)

/**
 * [PG22] Returns a link with stand-ins for the secrets of its files and commands. Whatever occurs in `published` is no
 * secret, and neither is a token that the lab itself has handed out in `events`: the replay hands it out again.
 */
export function linkWithoutSecrets(
  link: RunLink,
  published: unknown,
  events: readonly LabEvent[],
): { link: RunLink; secrets: Secret[] } {
  const [versions, sent]: [FileEdits[], Outgoing[]] = [[], []]
  mapLink(link, {
    files: (files) => (versions.push(files), files),
    text: (text, place) => (sent.push({ text, path: '', place }), text),
  })
  const paths = Object.assign({}, ...versions) as FileEdits
  const isKnown = (value: string) => isPublic(value, paths, published)
  const written = versions.flatMap(listTexts)
  // What the lab hands out may be made from a secret that it was given, as a signed token is.
  const hasOwn =
    planRedaction(written, (value) => isKnown(value) || isHandedOut(value, link, events)).secrets.length > 0
  const redaction = planRedaction(
    [...written, ...sent],
    (value) => isKnown(value) || (!hasOwn && isHandedOut(value, link, events)),
  )
  const stores = new Map(versions.flatMap((files) => listKeyStores(files, published)).map((one) => [one.place, one]))
  const secrets = [...redaction.secrets, ...stores.values()]
  if (secrets.length === 0) return { link, secrets }
  const redacted = mapLink(link, {
    files: (files) => redactFiles(files, redaction, published),
    text: (text) => redaction.apply(text, ''),
  })
  const moment = link.moment && { moment: { ...link.moment, hash: NO_HASH } }
  return { link: { ...redacted, ...moment, hasStandIns: true }, secrets }
}

/** Whether a value came out of the lab before the user had put it anywhere. */
function isHandedOut(value: string, { edits, commands }: RunLink, events: readonly LabEvent[]): boolean {
  const first = events.find((event) => mentions(event, value))
  if (first === undefined || first.kind === 'command' || first.kind === 'http.request') return false
  const earlier: string[] = []
  const collect = { files: (files: FileEdits) => files, text: (text: string) => (earlier.push(text), text) }
  // A connection's bytes are encoded in the log.
  for (const { t, command } of commands) if (t < first.t) mapCommand(command, collect)
  return !mentions([edits, earlier], value)
}

/** Passes everything that a user may have written through `change`. */
function mapLink(link: RunLink, change: Change): RunLink {
  const { edits, project, commands, before, failure } = link
  const told = (text: string) => change.text(text, 'the search’s finding')
  return {
    ...link,
    edits: change.files(edits),
    ...(project && { project: { ...project, edits: change.files(project.edits) } }),
    commands: commands.map((timed) => ({ ...timed, command: mapCommand(timed.command, change) })),
    ...(before && { before: before.map((line) => change.text(line, 'a set-up command')) }),
    ...(failure && { failure: { title: told(failure.title), story: told(failure.story) } }),
  }
}

function mapCommand(command: WorldCommand, change: Change): WorldCommand {
  const edits = 'files' in command && command.files && { files: change.files(command.files) }
  const inRequest = (text: string) => change.text(text, 'a request')
  switch (command.type) {
    case 'http': {
      const { request } = command
      return { ...command, request: { ...mapMessage(request, inRequest), url: inRequest(request.url) } }
    }
    case 'publish':
      return { ...command, message: mapMessage(command.message, (text) => change.text(text, 'a message')) }
    case 'socket': {
      const text = command.act.kind === 'send' ? tryDecodeUtf8(fromBase64(command.act.bytes)) : null
      if (text === null) return command
      return { ...command, act: { kind: 'send', bytes: toBase64(new TextEncoder().encode(inRequest(text))) } }
    }
    case 'eval':
      return { ...command, code: change.text(command.code, 'a line in the console') }
    case 'query':
      return { ...command, sql: change.text(command.sql, 'a query') }
    case 'kubectl':
      return {
        ...command,
        ...edits,
        args: mapArguments(command.args, (line) => change.text(line, 'a kubectl command')),
      }
    case 'restart':
      return { ...command, ...edits }
    default:
      return command
  }
}

function mapMessage<M extends { headers: [string, string][]; body: string }>(
  message: M,
  change: (text: string) => string,
): M {
  const headers = message.headers.map(([name, value]) => [name, change(`${name}: ${value}`).slice(name.length + 2)])
  return { ...message, headers, body: change(message.body) }
}

/** An argument may be a secret because of those before it, so they are read as one line. */
function mapArguments(args: readonly string[], change: (line: string) => string): string[] {
  // Each argument is one word of the line, whatever spaces it has.
  const words = change(args.map((one) => one.replaceAll(' ', '\0')).join(' ')).split(' ')
  return args.length === 0 ? [] : words.map((word) => word.replaceAll('\0', ' '))
}
