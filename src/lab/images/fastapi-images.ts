import { AZURE_HOST, isAzureImage } from '../functions/azure-image.ts'
import { isLambdaImage, TASK_ROOT } from '../functions/lambda-image.ts'
import type { Variables } from '../compose/interpolate.ts'

/**
 * The additions of an image to Python: the working directory, and the program that starts if a Dockerfile names none.
 */
export interface ImageDefaults {
  cwd: string
  environment: Variables
  command: string[] | null
}

const START = '/start.sh'
const MEINHELD = 'egg:meinheld#gunicorn_worker'

/** Whether the image serves a WSGI application by itself. In a lab, gunicorn does that for all of them. */
export const servesWsgi = ({ UWSGI_INI, WORKER_CLASS }: Variables): boolean =>
  UWSGI_INI !== undefined || WORKER_CLASS === MEINHELD

/**
 * FastAPI's own images start the project's main.py by themselves. Source:
 * https://github.com/tiangolo/uvicorn-gunicorn-docker
 */
export function getImageDefaults(image: string): ImageDefaults {
  if (isLambdaImage(image)) return { cwd: TASK_ROOT, environment: { LAMBDA_TASK_ROOT: TASK_ROOT }, command: null }
  if (isAzureImage(image))
    return { cwd: '/', environment: { AzureWebJobsScriptRoot: AZURE_HOST.root }, command: [AZURE_HOST.program] }
  const [, server] = /^(?:docker\.io\/)?tiangolo\/(meinheld-gunicorn|uwsgi-nginx)(-flask)?(:|@|$)/.exec(image) ?? []
  if (server)
    return {
      cwd: '/app',
      environment: {
        PYTHONPATH: '/app',
        ...(server === 'uwsgi-nginx' ? { UWSGI_INI: '/app/uwsgi.ini' } : { WORKER_CLASS: MEINHELD }),
      },
      command: [START],
    }
  return /^(docker\.io\/)?tiangolo\/uvicorn-gunicorn(-fastapi|-starlette)?(:|@|$)/.test(image)
    ? { cwd: '/app', environment: { PYTHONPATH: '/app' }, command: [START] }
    : { cwd: '/', environment: {}, command: null }
}
