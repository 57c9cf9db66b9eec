import { execute } from './execute.ts'
import { createTemplateFunctions, isFunction, type TemplateContext } from './functions.ts'
import { parseTemplate, type Template } from './parse.ts'
import { TemplateError } from './value.ts'

/** The alert that a text is about. */
export interface AlertData {
  labels: Iterable<readonly [string, string]>
  externalLabels: Readonly<Record<string, string>>
  value: number
}

/** Short names that Prometheus gives to each text of an alert. */
const NAMES =
  '{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}{{$externalURL := .ExternalURL}}{{$value := .Value}}'

/** The same few texts come again at each evaluation. */
const known = new Map<string, Template>()

function read(text: string, alert: string): Template {
  const key = `${alert}\n${text}`
  const template = known.get(key) ?? parseTemplate(NAMES + text, `__alert_${alert}`, isFunction)
  if (known.size < 1000) known.set(key, template)
  return template
}

/** What is wrong with a label or an annotation of an alert, in Go's words; null where it can be read. */
export function templateProblem(text: string, alert: string): string | null {
  try {
    read(text, alert)
    return null
  } catch (error) {
    if (error instanceof TemplateError) return error.message
    // The stack does not do for brackets in brackets without end.
    if (error instanceof RangeError) return `template: __alert_${alert}: nested too deeply`
    throw error
  }
}

/** The text of a label or an annotation for one alert. Where it fails, it says why, as Prometheus does. */
export function expandText(
  text: string,
  alert: string,
  { labels, externalLabels, value }: AlertData,
  surroundings: TemplateContext,
): string {
  if (!text.includes('{{')) return text
  const problem = templateProblem(text, alert)
  if (problem !== null) return `<error expanding template: error parsing template __alert_${alert}: ${problem}>`
  try {
    const data = {
      Labels: new Map(labels),
      ExternalLabels: new Map(Object.entries(externalLabels)),
      ExternalURL: surroundings.externalUrl,
      Value: value,
    }
    return execute(read(text, alert), data, createTemplateFunctions(surroundings))
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    return `<error expanding template: error executing template __alert_${alert}: ${error.message}>`
  }
}
