/** The tests of a check file by function name, and the rest of the file, on which each of them may depend. */
export interface SplitTestFile {
  tests: Map<string, string>
  rest: string
}

/** Matches lines that continue a statement: indented ones, and those that close a bracket or a string. */
const GOES_ON = /^(\s|[)\]}'"#]|$)/
const DEFINES = /^(?:async\s+)?def\s+(\p{ID_Continue}+)/mu

/** Splits Python source at its top level, without running it. The results show whether this has found all tests. */
export function splitTestFile(source: string): SplitTestFile {
  const statements: string[] = []
  let isDecorated = false
  for (const line of source.split('\n')) {
    const begins = !GOES_ON.test(line)
    if (statements.length === 0 || (begins && !isDecorated)) statements.push(line)
    else statements[statements.length - 1] += `\n${line}`
    if (begins) isDecorated = line.startsWith('@')
  }
  const named = statements.map((text) => ({ text, name: DEFINES.exec(text.replace(/^@.*$/gm, ''))?.[1] ?? '' }))
  const isTest = ({ text, name }: { text: string; name: string }): boolean =>
    name.startsWith('test') && /^(@|def|async)/.test(text)
  return {
    tests: new Map(named.filter(isTest).map(({ name, text }) => [name, text.trimEnd()])),
    rest: named
      .filter((one) => !isTest(one))
      .map(({ text }) => text)
      .join('\n'),
  }
}
