import { CancellationToken, type MessageConnection } from 'vscode-jsonrpc'

export interface Connection {
  /** Sends a request. Resolves to null if there is no result, if it failed or was cancelled, and after `close`. */
  ask<T>(method: string, params: unknown, token?: CancellationToken): Promise<T | null>
  tell(method: string, params: unknown): void
  close(): void
}

/** Connects to a language server. `answer` replies to its requests; `heard` receives its notifications. */
export function connect(
  server: MessageConnection,
  answer: (method: string, params: unknown) => unknown,
  heard: (method: string, params: unknown) => void,
): Connection {
  server.onRequest(answer)
  server.onNotification(heard)
  server.listen()
  return {
    async ask<T>(method: string, params: unknown, token = CancellationToken.None) {
      try {
        return await server.sendRequest<T>(method, params, token)
      } catch {
        return null
      }
    },
    tell: (method, params) => void server.sendNotification(method, params),
    close: () => server.dispose(),
  }
}
