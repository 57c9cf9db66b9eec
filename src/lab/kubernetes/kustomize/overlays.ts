import { CLUSTER_FILE } from '../../../contract/cluster-files.ts'
import type { LabFiles } from '../../compose/compose-files.ts'
import { getParentFolder } from '../../paths.ts'
import { formatCodeList, createProblems, type Problems } from '../../problems.ts'
import { kustomize, type KustomizeOutput } from './build.ts'
import { isKustomization } from './kustomization.ts'

/** [KU12] Which kustomizations a cluster starts with, if the project does not say. */

const DEVELOPMENT = /(^|[/_-])(dev|develop|development|local|minikube|kind)([/_-]|$)/
const DEPLOYED = /(^|[/_-])(prod|production|staging|stage|qa|test|uat)([/_-]|$)/

type Candidate = KustomizeOutput & { file: string }

const overlap = (a: Candidate, b: Candidate): boolean => [...a.layers].some((file) => b.layers.has(file))

/**
 * Replaces the manifests that kustomizations are made of with those kustomizations. Of several that share a base, it
 * takes the one for development. Without such a one it takes the base, unless the choice is obvious.
 */
export function withOverlays(files: LabFiles, manifests: string[], problems: Problems): string[] {
  const all = Object.keys(files)
    .filter(isKustomization)
    .sort()
    .map((file): Candidate => ({ file, ...kustomize(files, file, createProblems(file)) }))
  const relevant = all.filter(({ sources }) => manifests.some((path) => sources.has(path)))
  const candidates = relevant
    .filter(({ file, layers }) => layers.has(file) || layers.size === 0)
    .sort((a, b) => b.layers.size - a.layers.size)
  const tops = candidates.filter((one) => !candidates.some((other) => other !== one && other.layers.has(one.file)))
  const chosen: Candidate[] = []
  const isFree = (one: Candidate): boolean => !chosen.some((other) => one === other || overlap(one, other))
  const choose = (among: Candidate[]): void => among.forEach((one) => isFree(one) && chosen.push(one))
  choose(candidates.filter(({ file }) => DEVELOPMENT.test(file)))
  choose(tops.filter((one) => !DEPLOYED.test(one.file) && !tops.some((other) => other !== one && overlap(one, other))))
  const open = tops.filter(isFree)
  const bases = candidates.filter((one) => !tops.includes(one) && open.some((top) => top.layers.has(one.file)))
  choose(bases.filter(({ file }) => !DEPLOYED.test(file)))
  choose(open.length > 0 ? [...bases, ...open, ...candidates.filter(({ layers }) => layers.size === 0)] : [])
  for (const one of chosen) {
    const others = tops.filter((other) => other !== one && overlap(one, other))
    if (others.length === 0 && one.layers.size < 2) continue
    const folders = others.map(({ file }) => getParentFolder(file) || '.')
    const instead =
      others.length > 0 ? `${formatCodeList(folders).replace(/ and (?=`[^`]*`$)/, ' or ')} instead` : 'another'
    problems.notes.add(
      `${one.file}: the cluster starts with this ${one.layers.size > 1 ? 'overlay' : 'base, without an overlay'}. To choose ${instead}, write its folder on a line of a file ${CLUSTER_FILE}`,
    )
  }
  const loose = manifests.filter((path) => !relevant.some(({ sources }) => sources.has(path)))
  return [...loose, ...chosen.map(({ file }) => file).sort()]
}
