import { shellQuote } from '../../lib/shell-quote.ts'

/** Writes options as they would be typed, each after a space: for the end of a command that is suggested. */
export const optionsText = (options: Record<string, string | string[] | boolean | undefined>): string =>
  Object.entries(options)
    .flatMap(([name, value]) =>
      value === true ? ` --${name}` : [value || []].flat().map((one) => ` --${name} ${shellQuote(one)}`),
    )
    .join('')
