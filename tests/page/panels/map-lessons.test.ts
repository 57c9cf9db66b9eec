import { describe, expect, it } from 'vitest'
import { ROOT } from '../../../src/node/system/paths.ts'
import { hasProgram } from '../../../src/contract/lab.ts'
import { loadLessons } from '../../../src/course/lesson/load.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { NAME_PX, overlap } from '../../../src/page/panels/map/boxes.ts'
import { findEntryFile } from '../../../src/page/panels/map/entry-file.ts'
import type { Size } from '../../../src/page/panels/map/geometry.ts'
import { layOutGraph } from '../../../src/page/panels/map/layout.ts'
import { buildMapContent } from '../../../src/page/panels/map/map-content.ts'
import { faults, topology } from '../../../src/views/reducers/index.ts'

const lessons = (await loadLessons(ROOT)).map(({ lesson }) => {
  const lab = readLab(lesson.start).lab!
  const asked = lesson.requests.map(({ url }) => url)
  const { nodes, links } = buildMapContent(lab, topology.create(), faults.create(), 0, false, undefined, asked)
  return { ...lesson, lab, graph: { nodes, edges: links } }
})
/** One lesson for each shape of map. */
const shapes = [...new Map(lessons.map((one) => [one.graph.edges.map(({ id }) => id).join(), one])).values()]

/** The zoom buttons and the caption take their share of the map's panel. */
const drawingIn = (width: number, height: number): Size => ({ width: width - 40, height: height - 24 })

describe("[U32] every lesson's map", () => {
  it.each([
    ['beside the panels', drawingIn(270, 265)],
    ['above the panels', drawingIn(880, 200)],
    ['enlarged', drawingIn(880, 600)],
    ['on a phone', drawingIn(390, 260)],
    ['at 200 % zoom', drawingIn(640, 136)],
  ])('is whole and readable %s', (_, room) => {
    expect(Math.max(...shapes.map(({ graph }) => graph.nodes.length))).toBeGreaterThan(10)
    for (const { id, graph } of shapes) {
      const { boxes, routes, width, height, density, scale } = layOutGraph(graph, room)
      expect(NAME_PX[density] * scale, id).toBeGreaterThanOrEqual(11)
      expect([boxes.size, routes.size], id).toEqual([graph.nodes.length, graph.edges.length])
      const all = [...boxes.values()]
      const steps = [...routes.values()].flatMap((route) =>
        route.steps.map((step) => ({ ...step, width: 0, height: 0 })),
      )
      const outside = [...all, ...steps].filter(
        (area) =>
          2 * Math.abs(area.x - width / 2) + area.width > room.width ||
          2 * Math.abs(area.y - height / 2) + area.height > room.height,
      )
      expect(outside, id).toEqual([])
      const covered = all.filter((box) =>
        [...all, ...steps].some(
          (other) => other !== box && overlap({ ...box, width: box.width - 1, height: box.height - 1 }, other),
        ),
      )
      expect(covered, id).toEqual([])
    }
  })
})

it('[KU11] a workload that asks for no pods is not on the map until it has had one', () => {
  const { lab, graph } = lessons.find(({ id }) => id === '09-ship-it/20-project-6')!
  const running = ['client', 'db', 'api', 'payments', 'mail', 'tracing', 'kafka']
  expect(graph.nodes.map(({ id }) => id)).toEqual(running)
  const scaled = topology.create()
  scaled.owners.set('sales-draft-x', 'sales-draft')
  expect(buildMapContent(lab, scaled, faults.create(), 0).nodes.map(({ id }) => id)).toEqual([
    ...running,
    'sales-draft',
  ])
})

it('[U33] every program of the course has a file to open, at its application or handler', () => {
  for (const { id, lab, start } of lessons) {
    // Python's own file server has no code in the lesson.
    for (const service of lab.services.filter((one) => hasProgram(one) && !one.command.includes('http.server'))) {
      const entry = findEntryFile(service, start)
      expect(entry?.path, `${id} ${service.name}`).toMatch(/\.py$/)
      if (service.command[0] === 'uvicorn')
        expect(String(start[entry!.path]).split('\n')[entry!.line - 1], `${id} ${service.name}`).toMatch(/^app = /)
    }
  }
})

it("[D4] the course's diagrams fit a column of 400 px at nine tenths of their size or more", () => {
  const widths = lessons.flatMap(({ id, prose }) =>
    prose.flatMap(({ html }) =>
      [...html.matchAll(/class="diagram".*? width="([\d.]+)"/g)].map((match) => ({ id, width: Number(match[1]) })),
    ),
  )
  expect(widths.length).toBeGreaterThan(5)
  expect(widths.filter(({ width }) => width * 0.9 > 352)).toEqual([])
})
