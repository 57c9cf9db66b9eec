/** A function with the marker that is not itself a check. python/faultline/lab/promises.py finds the same ones. */
const PROMISE = /^@pytest\.mark\.promise\b(?:.*\r?\n(?!def ))*.*\r?\ndef (?!test)/m

export const hasPromise = (file: unknown): boolean => typeof file === 'string' && PROMISE.test(file)
