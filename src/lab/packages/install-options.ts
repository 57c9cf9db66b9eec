/** Stands for every extra or group of a project. */
export const ALL = '*'

/** The values of the options that match, given as `--name a,b`, `--name=a` or `--name "a b"`. */
function valuesOf(words: readonly string[], option: RegExp): string[] {
  return words.flatMap((word, i) => {
    const [name = '', value = words[i + 1] ?? ''] = word.split('=')
    return option.test(name) ? (value.match(/[\w.-]+/g) ?? []) : []
  })
}

/**
 * The extras and dependency groups that a command of Poetry, uv or PDM names. PDM's `--group` takes either. Groups that
 * a tool installs without being asked, such as `dev`, are left out: a service does not need them.
 */
export function parseExtrasAndGroups(words: readonly string[]): { extras: string[]; groups: string[] } {
  const all = (flag: string): string[] => (words.includes(flag) ? [ALL] : [])
  return {
    extras: [...valuesOf(words, /^(--extras?|-E|--group|-G)$/), ...all('--all-extras')],
    groups: [...valuesOf(words, /^(--with|--only|--group|--only-group|-G)$/), ...all('--all-groups')],
  }
}
