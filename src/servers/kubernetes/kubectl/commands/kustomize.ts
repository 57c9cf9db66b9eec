import { kustomize } from '../../../../lab/kubernetes/kustomize/build.ts'
import { createProblems } from '../../../../lab/problems.ts'
import type { Command } from '../command.ts'
import { Failure } from '../failure.ts'
import { toFailures, kustomizationAt } from '../manifest-files.ts'
import { asYaml } from '../output/formats.ts'
import { sortKeysDeep } from '../output/jsonpath.ts'

export const kustomizeCommand: Command = {
  name: 'kustomize',
  summary: 'Print the manifests that a kustomization makes',
  usage: '[FOLDER]',
  examples: ['k8s/overlays/dev'],
  flags: [],
  run(session, { words }) {
    if (words.length > 1) throw new Failure('specify one path to kustomization.yaml')
    const file = kustomizationAt(session, words[0] ?? '.')
    const problems = createProblems(file)
    const { documents } = kustomize(session.cluster.host.files, file, problems)
    for (const note of problems.notes) session.warn(`Warning: ${note}`)
    session.failures.push(...toFailures(problems.list))
    if (problems.list.length === 0)
      session.stdout += documents.map(({ value }) => asYaml(sortKeysDeep(value))).join('---\n')
  },
}
