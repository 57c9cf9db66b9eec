import { getFileText, type Files } from '../../contract/files.ts'
import { hasProgram, type Lab, type LabService } from '../../contract/lab.ts'
import { SECOND } from '../../lib/time.ts'
import type { Send, Step } from './steps.ts'
import type { Recipe } from './write-check.ts'

/** Checks for a project in which nothing has been recorded: they call each service, and do so again after a crash. */
export function listFirstRecipes(lab: Lab, files: Readonly<Files>): Recipe[] {
  const services = lab.services.filter(({ replicas }) => replicas > 0)
  const programs = services.filter(hasProgram)
  const callee = programs.find(({ ports }) => ports.length > 0)
  if (callee === undefined) {
    const running = programs.map(({ name }): Step => ({ type: 'claim', claim: { kind: 'runs', service: name } }))
    const steps: Step[] = [{ type: 'sleep', time: 10 * SECOND }, ...running]
    return [{ name: 'keeps_running', title: 'The services keep running', steps }]
  }
  const needed = callee.dependsOn.find(({ condition }) => condition !== 'service_completed_successfully')
  const victim = { seq: 0, at: 0, process: needed?.service ?? callee.name }
  return [
    { name: 'responds', title: 'Each service responds', steps: programs.flatMap((one) => requestTo(one, files)) },
    {
      name: 'recovers_from_a_crash',
      title: `The system recovers after ${victim.process} has crashed`,
      steps: [
        { type: 'crash', ...victim },
        { type: 'restart', ...victim },
        { type: 'ready', ...victim },
        { type: 'sleep', time: 5 * SECOND },
        ...requestTo(callee, files),
      ],
    },
  ]
}

/** A request that the service probably knows: that of its healthcheck, or /health if its code mentions it. */
function requestTo({ name, context, ports: [port], healthcheck }: LabService, files: Readonly<Files>): Send[] {
  if (port === undefined) return []
  const hasHealth = Object.keys(files).some(
    (path) =>
      path.startsWith(context) && path.endsWith('.py') && /["']\/health["']/.test(getFileText(files, path) ?? ''),
  )
  const path = healthcheck?.probe.kind === 'http' ? healthcheck.probe.path : hasHealth ? '/health' : '/'
  const request = { id: '', method: 'GET', url: `http://${name}:${port}${path}`, headers: [], body: '' }
  const claims: Send['claims'] = [{ kind: path === '/' ? 'served' : 'succeeds' }]
  return [{ type: 'http', seq: 0, at: 0, request, times: 1, outcomes: [], claims }]
}
