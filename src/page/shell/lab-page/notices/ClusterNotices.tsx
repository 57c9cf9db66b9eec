import { useMemo } from 'react'
import { applyArguments, kubectlLine } from '../../../../contract/kubectl.ts'
import { ClusterFiles } from '../../../lab/stores/cluster/unapplied.ts'
import { useLessonStores, useRun, useWorkspace } from '../../../lab/index.ts'
import { Button } from '../../../design/index.ts'
import { enterInTerminal } from '../../../workbench/ensure-lab.ts'
import { Notice } from '../../../workbench/Notice.tsx'

const LIST = new Intl.ListFormat('en-GB')

/** [KU11] A cluster takes no edit by itself. This says so, and offers the command that brings the edit there. */
export default function ClusterNotices() {
  const stores = useLessonStores()
  const began = useRun((run) => run.began)
  const events = useRun((run) => run.events)
  const shown = useWorkspace((workspace) => workspace.files)
  const files = stores.labFiles?.() ?? shown
  const cluster = useMemo(() => began && new ClusterFiles(began, events), [began, events])
  // As text, so that this renders again only when the answer changes.
  const text = useRun(() => JSON.stringify(cluster?.unapplied(files) ?? {}))
  const { manifests = [], deployments = [] } = JSON.parse(text) as Record<string, string[] | undefined>
  const hasProblems = useRun((run) => run.problems.length > 0)
  // Their notice comes first, and two would leave little of the editor.
  if (hasProblems) return null
  const button = (title: string, args: string[]) => (
    <Button size="sm" onPress={() => enterInTerminal(stores, kubectlLine(args))}>
      {title}
    </Button>
  )
  // Applying a manifest often replaces the pods anyway.
  if (manifests.length > 0)
    return (
      <Notice
        title={`${LIST.format(manifests)} ${manifests.length === 1 ? 'is' : 'are'} not applied yet.`}
        actions={button('kubectl apply', applyArguments(manifests, began?.lab.cluster))}
      />
    )
  return deployments.length === 0 ? null : (
    <Notice
      title={`The pods of ${LIST.format(deployments)} still run the old code.`}
      actions={button('kubectl rollout restart', [
        'rollout',
        'restart',
        ...deployments.map((name) => `deployment/${name}`),
      ])}
    />
  )
}
