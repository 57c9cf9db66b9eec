const SOURCES = import.meta.glob<string>('../../../../../python/{authoring,locate,defence,incident}/*.py', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** The Python that changes a learner's code, and that plays incidents, by the names of its files. */
export const PROGRAM = Object.fromEntries(
  Object.entries(SOURCES).map(([path, text]) => [path.split('/').at(-1)!, text]),
)
