import { getServerSystem, type LabService } from '../../../contract/lab.ts'
import { addCheck, noteLines, type Recipe } from '../connect.ts'
import { Refused, type Draft } from '../draft.ts'
import { addDependency, addVariable } from '../edit/compose.ts'
import { PACKAGES, requirePackages } from '../packages.ts'
import { addModule, moduleWith, locateProgram, listServicesSharingEntry, setUpInEntry, usesModule } from '../program.ts'
import { trafficTo } from './traffic.ts'

const ENDPOINT = 'OTEL_EXPORTER_OTLP_ENDPOINT'

/** `usesHttpx`: the service calls others with HTTPX as well as, or instead of, HTTPX2. */
function tracingModule(usesHttpx: boolean): string {
  const instrumentors = ['HTTPX2ClientInstrumentor', ...(usesHttpx ? ['HTTPXClientInstrumentor'] : [])]
  return `"""Exports spans. The OTEL_ variables in the Compose file say where to."""

from opentelemetry import trace
from opentelemetry.exporter.otlp.proto.http.trace_exporter import (
    OTLPSpanExporter,
)
from opentelemetry.instrumentation.httpx import ${instrumentors.join(', ')}
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

# For spans of your own: \`with tracer.start_as_current_span("name"):\`
tracer = trace.get_tracer(__name__)


def set_up() -> None:
    """With a provider, FastAPI records a span for each request."""
    provider = TracerProvider()
    provider.add_span_processor(
        BatchSpanProcessor(OTLPSpanExporter(), schedule_delay_millis=1000)
    )
    trace.set_tracer_provider(provider)
    # Each outgoing call gets a span, and passes the trace on.
${instrumentors.map((name) => `    ${name}().instrument()`).join('\n')}
`
}

export const findJaegerService = (draft: Draft): LabService | undefined =>
  draft.services.find((service) => getServerSystem(service) === 'jaeger')

const isTraced = (draft: Draft, name: string): boolean =>
  Object.keys(draft.service(name).environment).some((variable) => variable.startsWith('OTEL_EXPORTER_OTLP'))

/** Makes a service send its spans to a Jaeger. Returns false if the learner has lines to add. */
export function addTracing(draft: Draft, name: string, jaeger: string): boolean {
  const program = locateProgram(draft, name)
  for (const service of listServicesSharingEntry(draft, program)) {
    draft.editService(service, (text) => {
      const isNamed = Object.hasOwn(draft.service(service).environment, 'OTEL_SERVICE_NAME')
      const named = isNamed ? text : addVariable(text, service, 'OTEL_SERVICE_NAME', service)
      const sending = addVariable(named, service, ENDPOINT, `http://${jaeger}:4318`)
      return addDependency(sending, service, jaeger, 'service_started')
    })
  }
  draft.reread()
  const text = tracingModule(/^\s*(import|from) httpx\b/m.test(program.sources))
  const earlier = moduleWith(draft, program, 'tracing', text)
  if (earlier !== undefined && usesModule(draft, program, earlier)) return program.isFastApi
  if (earlier === undefined && /\bset_tracer_provider\(/.test(program.sources)) {
    draft.note(`\`${name}\` sets up tracing itself. Its exporter has to use OTLP over HTTP, at \`${ENDPOINT}\`.`)
    return false
  }
  requirePackages(draft, program, [PACKAGES.otelSdk, PACKAGES.otelExporter, PACKAGES.otelHttpx, PACKAGES.httpx2])
  const module = earlier ?? addModule(draft, program, 'tracing', text)
  if (program.isFastApi) return setUpInEntry(draft, program, module, () => `${module}.set_up()`)
  const span = `# Around the work that you want to see:\nwith ${module}.tracer.start_as_current_span("work"):\n    ...`
  noteLines(draft, program, module, `${module}.set_up()`, span)
  return false
}

/** A project needs only one Jaeger, so a second addition connects further services to the first. */
export const addJaeger: Recipe = (draft, { name: wanted, connect }) => {
  const present = findJaegerService(draft)
  const name = present?.name ?? wanted
  const already = connect.filter((service) => isTraced(draft, service))
  if (present !== undefined && already.length === connect.length)
    throw new Refused({
      problem: `The project already has Jaeger, as \`${name}\`. Choose a service that is not traced yet.`,
    })
  if (present === undefined) {
    const yaml = `image: jaegertracing/jaeger:2.11.0\nports:\n  - "${draft.freePort(16686)}:16686"`
    draft.addService(name, yaml, connect, 'Stores the spans of all services.')
  }
  for (const service of already) draft.note(`\`${service}\` already exports its spans, so it was not changed.`)
  const [first] = connect.filter((service) => !isTraced(draft, service) && addTracing(draft, service, name))
  const show = draft.composePath
  if (first === undefined) return { show, next: { text: `\`${name}\` accepts spans on port 4318.`, view: 'traces' } }

  const { request, lines } = trafficTo(draft, first)
  const body = `"""A request to ${first} leaves a trace in ${name}"""
${lines}
services = "http://${name}:16686/api/services"
traced = lab.wait(lambda: "${first}" in (lab.get(services).json()["data"] or []))
assert traced, "${name} has no span of ${first}"`
  addCheck(draft, name, `${name}_traces_${first}`, body)
  return {
    show,
    next: { text: `Send a request: \`${first}\` exports its spans to \`${name}\`.`, request, view: 'traces' },
  }
}
