import type { Variables } from '../compose/interpolate.ts'
import type { Stage, StageInstall } from './image.ts'
import { PATH } from './scope.ts'

const SYSTEM = '/usr/local/lib'
const ELSEWHERE = /^(--(target|prefix|root|user|python)|-t)(=|$)/
const SETTINGS = /^(VIRTUAL_ENV|PYTHONUSERBASE|PIP_(TARGET|PREFIX|ROOT|USER|PYTHON))$/

/** Whether a command surely installs into the image's own Python. `script`: its whole RUN line. */
export function isSystemWide(words: readonly string[], script: string, variables: Variables, stage: Stage): boolean {
  const isPip = /^(pip[\d.]*|python[\d.]* -m pip) /.test(words.join(' ')) || words.includes('--system')
  return (
    isPip &&
    variables['PATH'] === PATH &&
    stage.user === null &&
    !stage.hasVirtualEnvironment &&
    !/\b(activate|PATH=|PIP_\w+=)/.test(script) &&
    !words.some((word) => ELSEWHERE.test(word)) &&
    !Object.keys(variables).some((name) => SETTINGS.test(name))
  )
}

/** [P35] Whether copying a path from a stage may bring along the packages of an install. In doubt, it does. */
export function mayCopyPackages(install: StageInstall, path: string, stage: Stage): boolean {
  if (stage.systemWide.has(install))
    return /^\/[*?[]|^\/$/.test(path) || path.startsWith('/usr/l') || SYSTEM.startsWith(path)
  return !/\.(py|txt|toml|lock|ini|cfg|sh|ya?ml|json)$/.test(path)
}
