import { findClosestName } from '../../../lib/closest-name.ts'

/** Modules whose package has another name. */
const PACKAGE_OF: ReadonlyMap<string, string> = new Map([
  ['bs4', 'beautifulsoup4'],
  ['dateutil', 'python-dateutil'],
  ['dotenv', 'python-dotenv'],
  ['jose', 'python-jose'],
  ['jwt', 'pyjwt'],
  ['pil', 'pillow'],
  ['slugify', 'python-slugify'],
  ['yaml', 'pyyaml'],
])

/** Modules of the standard library that often end up in a list of packages. */
const STANDARD: ReadonlySet<string> = new Set(
  'collections csv functools hashlib itertools json math os random re sqlite3 sys threading time urllib'.split(' '),
)

/** Packages that services often use and the sandbox lacks. An index offers no search for similar names. */
const POPULAR = `apscheduler arrow babel backoff beautifulsoup4 cachetools celery django faker humanize loguru markdown
  marshmallow more-itertools pika python-slugify pytz shortuuid slowapi tabulate tqdm`.split(/\s+/)

/** Says what to do about a name that the index does not know. `known`: the names of the packages in the page. */
export function explainUnknownPackage(name: string, known: readonly string[]): string {
  if (STANDARD.has(name)) return 'is part of Python, not a package. Remove it from the list'
  const meant = PACKAGE_OF.get(name) ?? findClosestName(name, [...known, ...POPULAR])
  return `is not on the package index. Check the spelling${meant === null ? '' : `: you may mean ${meant}`}`
}
