import * as z from 'zod/mini'
import { readJson, tryWebStorage, writeJson } from '../../shared/stores/storage/storage.ts'

const markSchema = z.object({
  items: z.array(z.string()),
  adjustment: z.number(),
  text: z.string(),
  comments: z.array(z.object({ path: z.string(), line: z.number(), text: z.string() })),
  /** The submission and the revision that were on the screen when the marker began. */
  submission: z.string(),
  follows: z.number(),
})
export type MarkDraft = z.infer<typeof markSchema>

/** What a marker has typed in a class, and not sent. */
export interface Typed {
  /** By lesson and learner. */
  drafts: Record<string, MarkDraft>
  /** By question. */
  answers: Record<string, string>
}

/** The keys name their owner, so that this account's erasing sign-out removes them, and nobody else's does. */
export const typedPrefix = (accountId: string): string => `faultline:typed:school ${accountId}:`

/** [SC190] Stores each mark and answer under a key of its own, so that two tabs never replace each other's. */
export function openTyped(accountId: string, classId: string) {
  const prefixOf = (kind: keyof Typed): string => `${typedPrefix(accountId)}${classId}:${kind}:`
  function readAll<T>(kind: keyof Typed, schema: z.ZodMiniType<T>): Record<string, T> {
    const keys = (tryWebStorage(Object.keys) ?? []).filter((key) => key.startsWith(prefixOf(kind)))
    return Object.fromEntries(
      keys.flatMap((key) => {
        const { data } = schema.safeParse(readJson(key))
        return data === undefined ? [] : [[key.slice(prefixOf(kind).length), data]]
      }),
    )
  }
  const refused = new Set<string>()
  return {
    read: (): Typed => ({ drafts: readAll('drafts', markSchema), answers: readAll('answers', z.string()) }),
    write(before: Typed, now: Typed): void {
      for (const kind of ['drafts', 'answers'] as const)
        for (const name of Object.keys({ ...before[kind], ...now[kind] })) {
          const [key, value] = [prefixOf(kind) + name, now[kind][name]]
          if (value === before[kind][name]) continue
          refused.delete(key)
          if (!value) tryWebStorage((storage) => storage.removeItem(key))
          else if (!writeJson(key, value)) refused.add(key)
        }
    },
    /** Whether the browser has everything that was typed. */
    isStored: (): boolean => refused.size === 0,
  }
}

/** Comments on the lines of an earlier submission would be in the wrong places, so they join the general comment. */
export function fitToSubmission(draft: MarkDraft, submission: string): MarkDraft {
  if (draft.submission === submission) return draft
  const comments = draft.comments.map(
    ({ path, line, text }) => `${path}, line ${line} of an earlier submission: ${text}`,
  )
  return { ...draft, submission, comments: [], text: [draft.text, ...comments].join('\n').trim() }
}
