import type { DeclaredPackages } from './declared-packages.ts'
import type { RequirementOrigin } from './demands.ts'
import type { Resolution, Substitution } from './resolution.ts'
import { combineSpecifiers, satisfiesSpecifier } from './versions.ts'

/** [P40] The release that each stand-in follows. Those of psycopg's compiled parts are reported with psycopg itself. */
export const STAND_IN_VERSIONS = {
  bcrypt: '4.3.0',
  debugpy: '1.8.17',
  greenlet: '3.5.6',
  'grpcio-tools': '1.86.1',
  onnxruntime: '1.30.0',
  'onnxruntime-gpu': '1.30.0',
  psutil: '7.0.0',
  psycopg2: '2.9.13',
  uvloop: '0.22.1',
}

/** The releases that python/faultline/packages/bcrypts.py can follow instead, newest first. */
const BCRYPT_RELEASES = '5.0.0 4.3.0 4.2.1 4.2.0 4.1.3 4.1.2 4.1.1 4.0.1 4.0.0 3.2.2 3.2.0'.split(' ')

/** Compares what a project and its packages ask for with the stand-ins. `passlib`: its version, if it is needed. */
export function compareStandIns(
  { asked, constraints }: DeclaredPackages,
  demands: readonly RequirementOrigin[],
  passlib: string | undefined,
): Pick<Resolution<never>, 'others' | 'bcrypt'> {
  // The demands lack the packages that a lab does not need.
  const origins = [...demands, ...asked.map(({ place, ...requirement }) => ({ requirement, place, by: '' }))]
  const others: Substitution[] = []
  let bcrypt: string | undefined
  for (const [name, version] of Object.entries(STAND_IN_VERSIONS)) {
    const all = origins.filter(({ requirement }) => requirement.name === name)
    if (all.length === 0) continue
    const specifier = combineSpecifiers([...all.map((one) => one.requirement.specifier), constraints.get(name)])
    const { requirement, place, by } = all.find((one) => one.requirement.specifier !== '') ?? all[0]!
    const substitute = (reason: string): number =>
      others.push({ requirement: { ...requirement, specifier }, place, by, version, reason })
    const fits = satisfiesSpecifier(version, specifier)
    const release = name === 'bcrypt' ? BCRYPT_RELEASES.find((one) => satisfiesSpecifier(one, specifier)) : undefined
    // Such a project worked when it was written.
    if (release === BCRYPT_RELEASES[0] && fits && passlib?.startsWith('1.7.'))
      substitute(`pip would install ${release}, with which passlib ${passlib} raises ValueError for every password`)
    else if (release) bcrypt = release
    else if (!fits) substitute('a lab has a stand-in for it')
  }
  return { others, ...(bcrypt && { bcrypt }) }
}
