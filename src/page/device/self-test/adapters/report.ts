import type { StepState } from '../stores/self-test.ts'
import { settleAssumptions } from './assumptions.ts'

const GROUPS = { browser: 'This browser and this site', container: 'WebContainer' }

/** [W12] Returns the results as plain text. `about`: what was tested. `base`: the site's address. */
export function formatSelfTestReport(about: Record<string, string>, steps: readonly StepState[], base: URL): string {
  const groups = Object.entries(GROUPS).flatMap(([group, title]) => {
    const own = steps.filter((step) => step.group === group)
    return ['', title, ...(own.every(({ outcome }) => outcome === 'waiting') ? ['not run'] : own.flatMap(linesOf))]
  })
  const isTried = steps.some(({ group, outcome }) => group === 'container' && outcome !== 'waiting')
  if (isTried) groups.push('', 'Assumptions about WebContainers', ...settleAssumptions(steps))
  const heading = ['Faultline self-test', ...Object.entries(about).map(([name, value]) => `${name}: ${value}`)]
  return `${[...heading, redact(groups.join('\n'), base)].join('\n')}\n`
}

function linesOf({ outcome, title, ms, detail, help = '' }: StepState): string[] {
  const took = ms === undefined ? '' : ` (${(ms / 1000).toFixed(1)} s)`
  const more = `${detail}\n${help}`.split('\n').filter((line) => line !== '')
  return [`${outcome.toUpperCase().padEnd(8)}${title}${took}`, ...more.map((line) => `        ${line}`)]
}

/** Errors quote addresses and programs' output. Paths, queries and a container's own host name may identify a person. */
const redact = (text: string, base: URL): string =>
  text
    .replaceAll(base.href, './')
    .replaceAll(/(?<=:\/\/)[^\s/@]*@/g, '')
    .replaceAll(/\?[\w-]+=[^\s)'"]*/g, '')
    .replaceAll(/(?<=:\/\/)[\w.-]+(?=\.webcontainer(-api)?\.io)/g, '*')
    .replaceAll(/wc_api_\w+|\b[0-9a-f]{32}\b/g, '[removed]')
