import type { Problems, SettingUse } from '../problems.ts'

/** What this module needs of a field. */
interface Setting {
  key: string
  line: number
  from: { file: string }
  value: unknown
  problems: Problems
}

/** Several readers may go through one map, each for keys of its own, so they share one record for each place. */
function useOf({ key, line, from: { file }, problems }: Setting): SettingUse {
  const id = `${file}:${line}:${key}`
  const use = problems.uses.get(id) ?? { file, line, key, isAccepted: false, isRead: false }
  problems.uses.set(id, use)
  return use
}

/** Returns a field that records when a reader looks at its value. */
export function trackReads<T extends Setting>(setting: T): T {
  const { value } = setting
  return {
    ...setting,
    get value() {
      useOf(setting).isRead = true
      return value
    },
  }
}

/**
 * Records that a reader allows a watched field. Unless its value is read, `unreadNotes` names it. So a key cannot be
 * allowed and then forgotten.
 */
export function markAccepted<T extends Setting>(setting: T): T {
  useOf(setting).isAccepted = true
  return setting
}

/** One note for each file with settings that were accepted and never read. */
export function unreadNotes({ uses }: Problems): string[] {
  const unread = [...uses.values()].filter((use) => use.isAccepted && !use.isRead).sort((a, b) => a.line - b.line)
  return [...new Set(unread.map(({ file }) => file))].map((file) => {
    const settings = unread.filter((setting) => setting.file === file)
    const names = [...new Set(settings.map(({ key, line }) => `\`${key.split('.').at(-1)}\` (line ${line})`))]
    const all = names.length === 1 ? `${names[0]} has` : `${names.slice(0, -1).join(', ')} and ${names.at(-1)} have`
    return `${file}: ${all} no effect in a lab`
  })
}
