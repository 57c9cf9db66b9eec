import type { CopyRule, Install, LabService } from '../../contract/lab.ts'
import { asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { TASK_ROOT } from '../functions/lambda-image.ts'
import { resolvePath } from '../paths.ts'
import { getScalarText } from './intrinsics.ts'
import { extractResourceName } from './names.ts'
import { readResourceProperties } from './properties.ts'
import type { Template } from './template.ts'

/** Where Lambda has the layers of a function. */
const LAYERS = '/opt'

/** The folder that a property such as CodeUri names, from the project's root; null after a problem. */
export function codeFolder(field: Field | undefined, { base, files }: Template): string | null {
  const text = field ? asText(field, 'hello_world/') : '.'
  if (text === null) return null
  const folder = resolvePath(base, text)
  if (folder === null)
    return reportField(
      field!,
      `${text} is outside the project`,
      text.startsWith('..')
        ? 'Start the lab in the folder above, which contains the whole project.'
        : 'Name a folder beside the template, such as hello_world/.',
    )
  if (Object.hasOwn(files, folder) && /\.(zip|jar)$/.test(folder))
    return reportField(field!, `${text} is an archive`, 'Name the folder with the code: a lab needs no `sam build`.')
  const isThere = folder === '' || Object.keys(files).some((path) => path.startsWith(`${folder}/`))
  return isThere
    ? folder
    : reportField(
        field!,
        `there is no folder ${text}`,
        `The folders here: ${foldersIn(files, base).join(', ') || 'none'}.`,
      )
}

function foldersIn(files: Template['files'], base: string): string[] {
  const prefix = base === '' ? '' : `${base}/`
  return [
    ...new Set(
      Object.keys(files).flatMap((path) =>
        path.startsWith(prefix) && path.slice(prefix.length).includes('/')
          ? [`${path.slice(prefix.length).split('/')[0]}/`]
          : [],
      ),
    ),
  ].sort()
}

/** Reports a handler whose file is missing, which on AWS only shows at the first request. */
export function checkHandler(handler: Field, folder: string, { files }: Template): void {
  const text = asText(handler, 'app.lambda_handler')
  if (text === null) return
  const name = text.slice(0, Math.max(0, text.lastIndexOf('.'))).replaceAll('.', '/')
  const at = (path: string): string => (folder === '' ? path : `${folder}/${path}`)
  if (name === '')
    reportField(
      handler,
      `the handler \`${text}\` names no function`,
      'Write the file and the function: app.lambda_handler for lambda_handler in app.py.',
    )
  else if (!Object.hasOwn(files, at(`${name}.py`)) && !Object.hasOwn(files, at(`${name}/__init__.py`))) {
    const there = Object.keys(files)
      .filter((path) => path.endsWith('.py') && path.startsWith(at('')) && !path.slice(at('').length).includes('/'))
      .map((path) => path.slice(at('').length))
    reportField(
      handler,
      `there is no ${at(`${name}.py`)} for the handler \`${text}\``,
      `A handler is FILE.FUNCTION, in the folder of CodeUri. The files there: ${there.slice(0, 10).join(', ') || 'none'}.`,
    )
  }
}

/** Layers by their AWS names, with the packages that they contain. */
const KNOWN_LAYERS: readonly [name: RegExp, packages: string][] = [
  [/AWSLambdaPowertoolsPython/, 'aws-lambda-powertools[parser,tracer,validation]'],
]

/** The files and packages of a function: its own folder, and over it those of its layers. */
export function readFunctionContents(
  id: string,
  folder: string,
  layers: Field | undefined,
  template: Template,
): Pick<LabService, 'copies' | 'installs'> {
  const copies: CopyRule[] = [{ from: folder, to: TASK_ROOT }]
  const installs: Install[] = []
  const file = layers?.from.file ?? ''
  for (const item of (layers && asItems(layers, '[!Ref SharedLayer]')) ?? []) {
    const text = getScalarText(item.value) ?? ''
    const layer = template.resources.get(extractResourceName(text))
    const known = KNOWN_LAYERS.find(([name]) => name.test(text))
    if (layer?.type === 'AWS::Serverless::LayerVersion') {
      const from = codeFolder(
        readResourceProperties('AWS::Serverless::LayerVersion', layer, template.scope).get('ContentUri'),
        template,
      )
      // `sam build` puts what it builds into the folder that Python looks in.
      const to =
        layer.metadata?.kind === 'map' && layer.metadata.entries.has('BuildMethod') ? `${LAYERS}/python` : LAYERS
      if (from === null) continue
      copies.push({ from, to })
      if (Object.hasOwn(template.files, from === '' ? 'requirements.txt' : `${from}/requirements.txt`))
        installs.push({ file, line: item.line, cwd: to, words: ['pip', 'install', '-r', 'requirements.txt'], copies })
    } else if (known)
      installs.push({ file, line: item.line, cwd: TASK_ROOT, words: ['pip', 'install', known[1]], copies })
    else
      template.problems.notes.add(
        `${file}:${item.line}: the layer ${text} of \`${id}\` is not in the project, so what it contains is missing`,
      )
  }
  const own = folder === '' ? 'requirements.txt' : `${folder}/requirements.txt`
  if (installs.length > 0 && Object.hasOwn(template.files, own))
    installs.unshift({
      file,
      line: layers!.line,
      cwd: TASK_ROOT,
      words: ['pip', 'install', '-r', 'requirements.txt'],
      copies,
    })
  return { copies, ...(installs.length > 0 ? { installs } : {}) }
}
