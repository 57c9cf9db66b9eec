// @ts-check
const MINIMUM = 26

/** npm only warns about `engines`, and an older Node would fail later with a syntax error. */
export function checkNode(version = process.versions.node) {
  if (Number.parseInt(version, 10) >= MINIMUM) return
  throw new Error(
    `Faultline needs Node ${MINIMUM} or later, and this is ${version}. Install it from https://nodejs.org/.`,
  )
}
