import type { FileEdits } from '../../stores/contract.ts'
import { isSecretFile } from './names.ts'
import { mentions } from './public-values.ts'
import { planRedaction, type Outgoing, type Redaction, type Secret } from './redaction.ts'

export const listTexts = (files: Readonly<FileEdits>): Outgoing[] =>
  Object.entries(files).flatMap(([path, text]) => (typeof text === 'string' ? [{ text, path, place: path }] : []))

/** Key stores are not text, so they are emptied instead. */
export const listKeyStores = (files: Readonly<FileEdits>, published: unknown): Secret[] =>
  Object.entries(files).flatMap(([place, file]) =>
    typeof file === 'object' && file !== null && isSecretFile(place) && !mentions(published, file.base64)
      ? [{ name: 'the whole file', place }]
      : [],
  )

export function redactFiles<F extends FileEdits>(files: F, { apply }: Redaction, published: unknown): F {
  const emptied = listKeyStores(files, published).map(({ place }) => [place, ''])
  const redacted = listTexts(files).map(({ text, path }) => [path, apply(text, path)])
  return { ...files, ...(Object.fromEntries([...redacted, ...emptied]) as F) }
}

/**
 * [PG22] Returns files with stand-ins for their secrets. Whatever occurs in `published`, such as a lesson, is no
 * secret. If some of the files were generated, `own` are the others.
 */
export function withoutSecrets<F extends FileEdits>(
  files: F,
  published: unknown,
  own: Readonly<FileEdits> = files,
): { files: F; secrets: Secret[] } {
  const redaction = planRedaction(listTexts(own), (value) => isPublic(value, own, published))
  return {
    files: redactFiles(files, redaction, published),
    secrets: [...redaction.secrets, ...listKeyStores(files, published)],
  }
}

/** Does the same for a text that quotes some of these files. */
export function textWithoutSecrets(text: string, files: Readonly<FileEdits>, published: unknown): string {
  const texts = [...listTexts(files), { text, path: '.md', place: '' }]
  return planRedaction(texts, (value) => isPublic(value, files, published)).apply(text, '.md')
}

/** Returns the secrets in a learner's edits of some lessons. Loads only the lessons whose edits may have any. */
export async function findSecretsInWork(
  work: readonly { id: string; title: string; edits: FileEdits }[],
  loadLesson: (id: string) => Promise<unknown>,
): Promise<Secret[]> {
  const suspect = work.filter(({ edits }) => withoutSecrets(edits, null).secrets.length > 0)
  const found = suspect.map(async ({ id, title, edits }) => {
    const { secrets } = withoutSecrets(edits, await loadLesson(id).catch(() => null))
    return secrets.map(({ name, place }) => ({ name, place: `${place} of “${title}”` }))
  })
  return (await Promise.all(found)).flat()
}

/** A password that is also the name of a folder or a module is visible anyway, and the code needs that name. */
export const isPublic = (value: string, files: Readonly<FileEdits>, published: unknown): boolean =>
  Object.keys(files).some((path) => path.split(/[/.]/).includes(value)) || mentions(published, value)
