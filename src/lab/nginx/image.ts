/** The files of Docker's image, as far as they matter. Source: https://hub.docker.com/_/nginx */

export const MAIN_CONFIG = '/etc/nginx/nginx.conf'
export const DEFAULT_SITE = '/etc/nginx/conf.d/default.conf'
const HTML = '/usr/share/nginx/html'
export const ENTRY_POINT = '/docker-entrypoint.sh'

/** Folders that the image has, so that a file copied to one keeps its name. */
export const IMAGE_FOLDERS = ['/etc/nginx', '/etc/nginx/conf.d', HTML, '/docker-entrypoint.d', '/tmp', '/usr/local/bin']

const TYPES = `text/html html htm; text/css css; text/xml xml; text/plain txt; application/javascript js;
  application/json json; application/pdf pdf; application/wasm wasm; application/zip zip; image/gif gif;
  image/jpeg jpeg jpg; image/png png; image/svg+xml svg; image/webp webp; image/avif avif; image/x-icon ico;
  font/woff woff; font/woff2 woff2; audio/mpeg mp3; video/mp4 mp4; video/webm webm;`

const page = (title: string, text: string): string =>
  `<!DOCTYPE html>\n<html lang="en">\n<title>${title}</title>\n<h1>${title}</h1>\n<p>${text}</p>\n</html>\n`

/** `hidden`: the folders over which something is mounted. */
export function imageFiles(image: string, hidden: readonly string[]): Map<string, string> {
  const files = {
    [MAIN_CONFIG]: `events {}
http {
  include mime.types;
  default_type application/octet-stream;
  log_format main '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
    '"$http_referer" "$http_user_agent" "$http_x_forwarded_for"';
  access_log /var/log/nginx/access.log main;
  keepalive_timeout 65;
  include conf.d/*.conf;
}`,
    [DEFAULT_SITE]: `server {
  listen ${image.includes('unprivileged') ? 8080 : 80};
  server_name localhost;
  root ${HTML};
  index index.html index.htm;
  error_page 500 502 503 504 /50x.html;
}`,
    '/etc/nginx/mime.types': `types { ${TYPES} }`,
    ...Object.fromEntries(
      ['uwsgi_params', 'fastcgi_params', 'fastcgi.conf', 'scgi_params'].map((name) => [`/etc/nginx/${name}`, '']),
    ),
    [`${HTML}/index.html`]: page(
      'Welcome to nginx!',
      'This page comes with the image. No file of the project replaces it.',
    ),
    [`${HTML}/50x.html`]: page('An error occurred.', 'The log of nginx says why.'),
  }
  return new Map(Object.entries(files).filter(([path]) => !hidden.some((folder) => path.startsWith(`${folder}/`))))
}

/** The version in an image's tag, or else the one that a lab claims. */
export const parseNginxVersion = (image: string): string => {
  const [, minor = '1.28', patch = '.0'] = /:(1\.\d+)(\.\d+)?/.exec(image) ?? []
  return minor + patch
}

/** The controller of a cluster's Ingresses, which reloads its configuration when that changes. */
export const INGRESS_IMAGE = 'registry.k8s.io/ingress-nginx/controller'
