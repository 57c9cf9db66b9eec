/** Packages whose modules have other names. */
const MODULES: Readonly<Record<string, string[]>> = {
  'argon2-cffi': ['argon2'],
  attrs: ['attr', 'attrs'],
  dnspython: ['dns'],
  grpcio: ['grpc'],
  'markdown-it-py': ['markdown_it'],
  mysqlclient: ['MySQLdb'],
  'mysql-connector-python': ['mysql'],
  'nats-py': ['nats'],
  'opencv-python': ['cv2'],
  'opencv-python-headless': ['cv2'],
  'opentelemetry-api': ['opentelemetry'],
  'psycopg2-binary': ['psycopg2'],
  pycryptodome: ['Crypto'],
  pycryptodomex: ['Cryptodome'],
  pyjwt: ['jwt'],
  pymongo: ['pymongo', 'bson', 'gridfs'],
  pynacl: ['nacl'],
  'python-multipart': ['multipart', 'python_multipart'],
  pyyaml: ['yaml'],
  pyzmq: ['zmq'],
  'scikit-learn': ['sklearn'],
}

/** The top-level modules of a package, in lower case. */
export function listPackageModules(name: string): string[] {
  const known = Object.hasOwn(MODULES, name) ? MODULES[name]! : [name.replace(/^python-/, '').replaceAll('-', '_')]
  return known.map((module) => module.toLowerCase())
}

export const getTopLevelModule = (module: string): string => module.split('.')[0]!.toLowerCase()
