/** A minimal version of the page that `vite build --mode apart` makes. */
export const PAGE: Record<string, string> = {
  'index.html':
    '<head><script type="application/json" id="course">{}</script><meta http-equiv="Content-Security-Policy" content="frame-src about:" /><title>Faultline</title><link rel="icon" href="./icon.svg" /><link rel="apple-touch-icon" href="./icon-192.png" /><meta name="description" content="x" /><script>var id, lessons = {}</script></head>',
  'app.webmanifest': '{"name":"Faultline","icons":[]}',
  'service-worker.js': 'self.page={"version":"1","entry":"assets/index.js","files":["index.html"],"later":[]};\nwork()',
}
