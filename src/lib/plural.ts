/** Counts a noun whose plural ends in "s": "1 check", "5 checks". */
export const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

/** "once", "5 times". */
export const howOften = (count: number): string => (count === 1 ? 'once' : `${count.toLocaleString('en')} times`)
