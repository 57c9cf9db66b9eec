/** Parts of a regular expression: a class, an escape, the opening of a group, a count, or any other character. */
const TOKEN = /\[(?:\\.|[^\]\\])*\]|\\.|\(\?(?:<?[=!]|:|P?<\w+>)|\{\d+,?\d*\}\??|[*+?]\??|./gs
const CHARACTERS = [...'a1A-_.@ #+/:bcdefghijklmnopqrstuvwxyzBCDEFGHIJKLMNOPQRSTUVWXYZ023456789']
const MAX_TEXT_LENGTH = 200

/** Whether a text fits a schema's pattern. A pattern that JavaScript cannot read is left to the service. */
export function matchesSchemaPattern(pattern: string, text: string): boolean {
  try {
    return new RegExp(pattern).test(text)
  } catch {
    return true
  }
}

/** A short text that fits a pattern: the first of each choice, as few times as allowed. Look-arounds are ignored. */
export function generateMatchingText(pattern: string): string {
  const groups = [{ parts: [] as string[], isDone: false, isLook: false }]
  for (const token of pattern.slice(0, 1000).match(TOKEN) ?? []) {
    const group = groups.at(-1)!
    if (token.startsWith('(')) groups.push({ parts: [], isDone: false, isLook: /[=!]$/.test(token) })
    else if (token === ')' && groups.length > 1) {
      groups.pop()
      if (!groups.at(-1)!.isDone)
        groups.at(-1)!.parts.push(group.isLook ? '' : group.parts.join('').slice(0, MAX_TEXT_LENGTH))
    } else if (token === '|') group.isDone = true
    else if (group.isDone || /^([$^]|\\[AZzb])$/.test(token)) continue
    else if (/^([*+?]|\{\d)/.test(token)) {
      const times = token.startsWith('{') ? parseInt(token.slice(1)) : Number(token.startsWith('+'))
      group.parts.push((group.parts.pop() ?? '').repeat(Math.min(times, MAX_TEXT_LENGTH)).slice(0, MAX_TEXT_LENGTH))
    } else if (token.length === 1 && token !== '.') group.parts.push(token)
    else group.parts.push(CHARACTERS.find((one) => matchesSchemaPattern(`^${token}$`, one)) ?? token.slice(-1))
  }
  return groups[0]!.parts.join('').slice(0, MAX_TEXT_LENGTH)
}
