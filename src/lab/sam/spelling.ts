import { findClosestName, type Problems } from '../problems.ts'
import type { Tree } from '../yaml/tree.ts'

/**
 * The names that AWS knows at each level of a template. Sources:
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/template-anatomy.html, its page on resource
 * attributes, and
 * https://github.com/aws/serverless-application-model/blob/develop/samtranslator/plugins/globals/globals.py
 */
const NAMES = {
  template:
    'AWSTemplateFormatVersion Conditions Description Globals Hooks Mappings Metadata Outputs Parameters Resources Rules Transform',
  globals:
    'Api CapacityProvider Function HttpApi LayerVersion MicrovmImage NetworkConnector SimpleTable StateMachine WebFunction WebSocketApi',
  resource:
    'Condition Connectors CreationPolicy DeletionPolicy DependsOn IgnoreGlobals Metadata Properties Type UpdatePolicy UpdateReplacePolicy',
  event: 'Properties Type',
}

/** Reports a misspelt name, whose content would be lost. Names that are close to none are left to AWS. */
export function checkSpelling(level: keyof typeof NAMES, map: Tree | undefined, key: string, problems: Problems): void {
  if (map?.kind !== 'map') return
  const names = NAMES[level].split(' ')
  for (const [name, place] of map.entries) {
    const near = names.includes(name) ? null : findClosestName(name, names)
    if (near) problems.add(place, key, `AWS does not know \`${name}\` here`, `Did you mean \`${near}\`?`)
  }
}
